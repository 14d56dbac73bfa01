/* Swift's smallest helpers have no names, so order.txt cannot list them: they get a place together. */
SECTIONS { .text.unnamed : { *(.text..L*) } } INSERT BEFORE .text;
