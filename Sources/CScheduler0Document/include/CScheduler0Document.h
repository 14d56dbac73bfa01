#ifndef C_DOCUMENT_H
#define C_DOCUMENT_H

#include <stddef.h>

/* openapi.json, control.json and the built-in seeds, compiled into the binary byte for byte. */
const unsigned char *openapi_document(void);
size_t openapi_document_length(void);
const unsigned char *control_document(void);
size_t control_document_length(void);
const unsigned char *quickstart_seed(void);
size_t quickstart_seed_length(void);
const unsigned char *full_seed(void);
size_t full_seed_length(void);

/* The document of the second API. */
const unsigned char *flask_document(void);
size_t flask_document_length(void);

/* The page: what a browser is given. */
const unsigned char *page_html_file(void);
size_t page_html_length(void);
const unsigned char *page_script_file(void);
size_t page_script_length(void);
const unsigned char *page_style_file(void);
size_t page_style_length(void);

#endif
