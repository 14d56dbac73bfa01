#ifndef C_SCHEDULER0_STACK_H
#define C_SCHEDULER0_STACK_H

#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>

#ifndef __APPLE__
/* The header declares this only under _GNU_SOURCE. */
extern int pthread_getattr_np(pthread_t, pthread_attr_t *);
#endif

/* The address in the middle of this thread's stack, or 0 if the system does not tell. */
static inline uintptr_t scheduler0_middle_of_stack(void) {
#ifdef __APPLE__
    return (uintptr_t)pthread_get_stackaddr_np(pthread_self()) - pthread_get_stacksize_np(pthread_self()) / 2;
#else
    pthread_attr_t attributes;
    void *lowest = 0;
    size_t size = 0;
    if (pthread_getattr_np(pthread_self(), &attributes) != 0) return 0;
    pthread_attr_getstack(&attributes, &lowest, &size);
    pthread_attr_destroy(&attributes);
    return (uintptr_t)lowest + size / 2;
#endif
}

static inline bool scheduler0_is_half_of_stack_used(void) {
    static __thread uintptr_t middle = UINTPTR_MAX;
    if (middle == UINTPTR_MAX) middle = scheduler0_middle_of_stack();
    return (uintptr_t)__builtin_frame_address(0) < middle;
}

/* Calls a function on a new thread and waits for it. It is not called if no thread can be started. */
static inline void scheduler0_call_on_new_stack(size_t size, void *context, void *(*function)(void *)) {
    pthread_attr_t attributes;
    pthread_t thread;
    if (pthread_attr_init(&attributes) != 0) return;
    pthread_attr_setstacksize(&attributes, size);
    if (pthread_create(&thread, &attributes, function, context) == 0) pthread_join(thread, 0);
    pthread_attr_destroy(&attributes);
}

#endif
