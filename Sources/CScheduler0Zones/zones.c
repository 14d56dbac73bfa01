#include "CScheduler0Zones.h"

/* #embed is C23; this compiler knows it in every mode and would only remark on it. */
#pragma clang diagnostic ignored "-Wc23-extensions"

static const char zones[] = {
#embed "../../Fixtures/zones/zones.txt"
};

const char *zones_text(void) { return zones; }
size_t zones_text_length(void) { return sizeof zones; }
