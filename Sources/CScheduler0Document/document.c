#include "CScheduler0Document.h"

/* #embed is C23; this compiler knows it in every mode and would only remark on it. */
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char openapi[] = {
#embed "../../openapi.json"
};

static const unsigned char flask[] = {
#embed "../MockCore/FlaskAPScheduler/flask-apscheduler.json"
};

static const unsigned char control[] = {
#embed "../MockCore/Control/control.json"
};

static const unsigned char quickstart[] = {
#embed "../../Fixtures/seeds/quickstart.json"
};

static const unsigned char full[] = {
#embed "../../Fixtures/seeds/full.json"
};

static const unsigned char page_html[] = {
#embed "../MockServer/Page/index.html"
};

/* One script for the browser, several for who reads them. */
static const unsigned char page_script[] = {
#embed "../MockServer/Page/time.js"
,
#embed "../MockServer/Page/clock.js"
,
#embed "../MockServer/Page/note.js"
,
#embed "../MockServer/Page/timetable.js"
,
#embed "../MockServer/Page/jobs.js"
,
#embed "../MockServer/Page/journal.js"
,
#embed "../MockServer/Page/details.js"
,
#embed "../MockServer/Page/faults.js"
,
#embed "../MockServer/Page/live.js"
,
#embed "../MockServer/Page/panes.js"
,
#embed "../MockServer/Page/search.js"
,
#embed "../MockServer/Page/quota.js"
,
#embed "../MockServer/Page/pending.js"
,
#embed "../MockServer/Page/selection.js"
,
#embed "../MockServer/Page/undo.js"
,
#embed "../MockServer/Page/clicks.js"
,
#embed "../MockServer/Page/delete-job.js"
,
#embed "../MockServer/Page/data.js"
,
#embed "../MockServer/Page/connect.js"
,
#embed "../MockServer/Page/new-job.js"
,
#embed "../MockServer/Page/api-document.js"
,
#embed "../MockServer/Page/api.js"
,
#embed "../MockServer/Page/api-send.js"
,
#embed "../MockServer/Page/start.js"
};

static const unsigned char page_style[] = {
#embed "../MockServer/Page/style.css"
,
#embed "../MockServer/Page/inspect.css"
};

const unsigned char *openapi_document(void) { return openapi; }
size_t openapi_document_length(void) { return sizeof openapi; }
const unsigned char *flask_document(void) { return flask; }
size_t flask_document_length(void) { return sizeof flask; }
const unsigned char *control_document(void) { return control; }
size_t control_document_length(void) { return sizeof control; }
const unsigned char *quickstart_seed(void) { return quickstart; }
size_t quickstart_seed_length(void) { return sizeof quickstart; }
const unsigned char *full_seed(void) { return full; }
size_t full_seed_length(void) { return sizeof full; }
const unsigned char *page_html_file(void) { return page_html; }
size_t page_html_length(void) { return sizeof page_html; }
const unsigned char *page_script_file(void) { return page_script; }
size_t page_script_length(void) { return sizeof page_script; }
const unsigned char *page_style_file(void) { return page_style; }
size_t page_style_length(void) { return sizeof page_style; }
