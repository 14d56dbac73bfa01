#ifndef C_ZONES_H
#define C_ZONES_H

#include <stddef.h>

/* Fixtures/zones/zones.txt, compiled into the binary byte for byte. */
const char *zones_text(void);
size_t zones_text_length(void);

#endif
