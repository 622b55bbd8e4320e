// Records every write, sync and change of a name below $POWER_CUT_DISK in the file $POWER_CUT_RECORD. A process loads
// this library through LD_PRELOAD. record.ts describes the entries.
//
// Only the calls that Node and LevelDB make are wrapped. If they start to use another one, replaying a record no longer
// gives the real files, and every scenario checks that.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>
#undef fwrite_unlocked

// The order is that of KINDS in record.ts.
enum kind { CREATE, MAKE_FOLDER, WRITE, TRUNCATE, SYNC_BEGIN, SYNC_END, RENAME, LINK, REMOVE };

struct header {
  uint16_t kind;
  uint16_t path_bytes;
  uint32_t data_bytes;
  uint64_t inode;
  uint64_t number;
};

struct file {
  char path[2 * PATH_MAX];
  struct stat status;
};

// Declares `real`, the function of the C library that a wrapper replaces.
#define REAL(name)               \
  static __typeof__(name) *real; \
  if (real == NULL) real = dlsym(RTLD_NEXT, #name)

static const char *disk;
static int record;

__attribute__((constructor)) static void open_record(void) {
  record = syscall(SYS_openat, AT_FDCWD, getenv("POWER_CUT_RECORD"), O_WRONLY | O_APPEND | O_CLOEXEC);
  disk = getenv("POWER_CUT_DISK");
}

static int is_on_disk(const char *path) {
  return disk != NULL && strncmp(path, disk, strlen(disk)) == 0;
}

static const char *inner_path(const struct file *file) {
  return file->path + strlen(disk);
}

// Each entry is one appending write, so the entries of all threads and processes have one order.
static void append(enum kind kind, const struct file *file, uint64_t number, const void *data, size_t bytes) {
  const char *path = inner_path(file);
  struct header header = {kind, strlen(path), bytes, file->status.st_ino, number};
  struct iovec parts[] = {{&header, sizeof header}, {(void *)path, header.path_bytes}, {(void *)data, bytes}};
  long total = sizeof header + header.path_bytes + bytes;
  if (syscall(SYS_writev, record, parts, 3) != total) abort();
}

static void read_path(int descriptor, char *path) {
  char name[32] = "/proc/self/cwd";
  if (descriptor != AT_FDCWD) sprintf(name, "/proc/self/fd/%d", descriptor);
  ssize_t length = readlink(name, path, PATH_MAX - 1);
  path[length < 0 ? 0 : length] = 0;
}

// Describes an open file, and returns whether it is on the recorded disk.
static int find_open(int descriptor, struct file *file) {
  if (descriptor < 0 || fstat(descriptor, &file->status) != 0) return 0;
  if (!S_ISREG(file->status.st_mode) && !S_ISDIR(file->status.st_mode)) return 0;
  read_path(descriptor, file->path);
  return is_on_disk(file->path);
}

// Describes a name, which need not exist any more, and returns whether it is on the recorded disk.
static int find_named(int folder, const char *name, struct file *file) {
  memset(file, 0, sizeof *file);
  if (name[0] != '/') {
    read_path(folder, file->path);
    strcat(file->path, "/");
  }
  strcat(file->path, name);
  lstat(file->path, &file->status);
  return is_on_disk(file->path);
}

static void opened(int descriptor, int flags) {
  struct file file;
  if (!(flags & (O_CREAT | O_TRUNC)) || !find_open(descriptor, &file)) return;
  if (flags & O_CREAT) append(CREATE, &file, file.status.st_mode & 0777, NULL, 0);
  if (flags & O_TRUNC) append(TRUNCATE, &file, 0, NULL, 0);
}

#define WRAP_OPEN(name)                            \
  int name(const char *path, int flags, ...) {     \
    REAL(name);                                    \
    va_list rest;                                  \
    va_start(rest, flags);                         \
    int mode = va_arg(rest, int);                  \
    va_end(rest);                                  \
    int descriptor = real(path, flags, mode);      \
    opened(descriptor, flags);                     \
    return descriptor;                             \
  }
WRAP_OPEN(open)
WRAP_OPEN(open64)

FILE *fopen64(const char *path, const char *mode) {
  REAL(fopen64);
  FILE *stream = real(path, mode);
  if (stream != NULL && mode[0] != 'r') opened(fileno(stream), mode[0] == 'w' ? O_CREAT | O_TRUNC : O_CREAT);
  return stream;
}

#define AT_POSITION (-1)

// Records the first `bytes` bytes of `parts`, and returns `bytes`.
static ssize_t written(int descriptor, const struct iovec *parts, off64_t offset, ssize_t bytes) {
  struct file file;
  if (bytes <= 0 || !find_open(descriptor, &file)) return bytes;
  if (offset == AT_POSITION) offset = lseek64(descriptor, 0, SEEK_CUR) - bytes;
  for (size_t left = bytes; left > 0; parts++) {
    size_t length = parts->iov_len < left ? parts->iov_len : left;
    append(WRITE, &file, offset, parts->iov_base, length);
    offset += length;
    left -= length;
  }
  return bytes;
}

ssize_t write(int descriptor, const void *data, size_t bytes) {
  REAL(write);
  struct iovec part = {(void *)data, bytes};
  return written(descriptor, &part, AT_POSITION, real(descriptor, data, bytes));
}

ssize_t pwrite64(int descriptor, const void *data, size_t bytes, off64_t offset) {
  REAL(pwrite64);
  struct iovec part = {(void *)data, bytes};
  return written(descriptor, &part, offset, real(descriptor, data, bytes, offset));
}

ssize_t writev(int descriptor, const struct iovec *parts, int count) {
  REAL(writev);
  return written(descriptor, parts, AT_POSITION, real(descriptor, parts, count));
}

#define WRAP_PWRITEV(name)                                                             \
  ssize_t name(int descriptor, const struct iovec *parts, int count, off64_t offset) { \
    REAL(name);                                                                        \
    return written(descriptor, parts, offset, real(descriptor, parts, count, offset)); \
  }
WRAP_PWRITEV(pwritev)
WRAP_PWRITEV(pwritev64)

// The C library empties a stream's buffer with a call that cannot be wrapped, so these bytes are recorded as they enter
// the buffer. That is sound for LevelDB, which flushes a stream before it syncs the file.
#define WRAP_FWRITE(name)                                                      \
  size_t name(const void *data, size_t size, size_t count, FILE *stream) {     \
    REAL(name);                                                                \
    size_t done = real(data, size, count, stream);                             \
    struct file file;                                                          \
    if (find_open(fileno(stream), &file))                                      \
      append(WRITE, &file, ftell(stream) - done * size, data, done * size);    \
    return done;                                                               \
  }
WRAP_FWRITE(fwrite)
WRAP_FWRITE(fwrite_unlocked)

int ftruncate64(int descriptor, off64_t length) {
  REAL(ftruncate64);
  int result = real(descriptor, length);
  struct file file;
  if (result == 0 && find_open(descriptor, &file)) append(TRUNCATE, &file, length, NULL, 0);
  return result;
}

// A sync covers what was written before it began, and only once it has ended. The thread's id pairs the two entries.
static int record_sync(int descriptor, int (*real)(int)) {
  struct file file;
  if (!find_open(descriptor, &file)) return real(descriptor);
  long thread = syscall(SYS_gettid);
  append(SYNC_BEGIN, &file, thread, NULL, 0);
  int result = real(descriptor);
  if (result == 0) append(SYNC_END, &file, thread, NULL, 0);
  return result;
}

int fsync(int descriptor) {
  REAL(fsync);
  return record_sync(descriptor, real);
}

int fdatasync(int descriptor) {
  REAL(fdatasync);
  return record_sync(descriptor, real);
}

static int named_again(enum kind kind, const char *from, const char *to, int result) {
  struct file source, target;
  if (result == 0 && find_named(AT_FDCWD, from, &source) && find_named(AT_FDCWD, to, &target))
    append(kind, &target, 0, inner_path(&source), strlen(inner_path(&source)));
  return result;
}

int rename(const char *from, const char *to) {
  REAL(rename);
  return named_again(RENAME, from, to, real(from, to));
}

int link(const char *from, const char *to) {
  REAL(link);
  return named_again(LINK, from, to, real(from, to));
}

static int name_changed(enum kind kind, int folder, const char *name, int result) {
  struct file file;
  if (result == 0 && find_named(folder, name, &file)) append(kind, &file, file.status.st_mode & 0777, NULL, 0);
  return result;
}

#define WRAP_REMOVE(name)                                    \
  int name(const char *path) {                               \
    REAL(name);                                              \
    return name_changed(REMOVE, AT_FDCWD, path, real(path)); \
  }
WRAP_REMOVE(unlink)
WRAP_REMOVE(rmdir)
WRAP_REMOVE(remove)

int unlinkat(int folder, const char *name, int flags) {
  REAL(unlinkat);
  return name_changed(REMOVE, folder, name, real(folder, name, flags));
}

int mkdir(const char *path, mode_t mode) {
  REAL(mkdir);
  return name_changed(MAKE_FOLDER, AT_FDCWD, path, real(path, mode));
}

char *mkdtemp(char *pattern) {
  REAL(mkdtemp);
  char *path = real(pattern);
  if (path != NULL) name_changed(MAKE_FOLDER, AT_FDCWD, path, 0);
  return path;
}
