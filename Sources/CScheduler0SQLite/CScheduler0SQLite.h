#include <sqlite3.h>

/* Spares every allocation the lock under which SQLite counts them. To be called before the first connection is opened. */
static inline int sqlite3_do_not_count_memory(void) { return sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0); }

/* Keeps a connection from writing its log into a file that is no longer its own. */
static inline void sqlite3_do_not_checkpoint_on_close(sqlite3 *db) {
    sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, (int *)0);
}

/* An open file of a file system that is written in Swift, with the object that stands behind it. */
typedef struct {
    sqlite3_file file;
    void *owner;
} sqlite3_owned_file;

static inline sqlite3_owned_file *sqlite3_as_owned_file(sqlite3_file *file) { return (sqlite3_owned_file *)file; }

/* Swift does not see these macros. */
static const int sqlite3_short_read = SQLITE_IOERR_SHORT_READ;
static const int sqlite3_refused_commit = SQLITE_CONSTRAINT_COMMITHOOK;
