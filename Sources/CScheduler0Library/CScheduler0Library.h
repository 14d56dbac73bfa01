#ifndef C_LIBRARY_H
#define C_LIBRARY_H

/* What Swift's own view of the C library leaves out. */

#include <sys/ioctl.h>
#include <unistd.h>

#ifdef __linux__
#include <malloc.h>
#include <nss.h>
#endif

/* Has names looked up in the machine's files and by DNS, by what is linked in.
 *
 * glibc would load the modules that /etc/nsswitch.conf names, also into a program that has a glibc of its own, which ends
 * the process where the two do not fit (seen with mdns4_minimal on Debian 11). */
static inline void use_own_name_service(void) {
#ifdef __GLIBC__
    __nss_configure_lookup("hosts", "files dns");
    __nss_configure_lookup("services", "files");
    __nss_configure_lookup("passwd", "files");
#endif
}

/* Lets the memory of each thread grow without asking the system for every 4 KiB, as glibc does: that was a fifth of what a
 * new world costs. What is not touched takes no room. */
static inline void let_memory_grow(void) {
#ifdef __GLIBC__
    mallopt(M_TOP_PAD, 16 << 20);
#endif
}

/* The width in columns of the terminal behind a file descriptor: 0 if it is unknown, -1 if there is no terminal. */
static inline int terminal_width(int descriptor) {
    struct winsize size;
    if (!isatty(descriptor)) return -1;
    return ioctl(descriptor, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

/* Gives back to the system what this process does not use. glibc by itself keeps what lies between pieces in use. */
static inline void give_back_free_memory(void) {
#ifdef __GLIBC__
    malloc_trim(0);
#endif
}

#endif
