/* Copies from the pipes of an operation's programs. */
#include "world/operation/output.h"

#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define PIPE_HOLDS 65536

bool output_open(struct operation_output *output, const char *log)
{
    output->log = fopen(log != nullptr ? log : "/dev/null", "ae");
    for (int i = 0; i < OUTPUT_PIPES; i++) {
        if (pipe2(output->pipes[i], O_CLOEXEC) != 0) {
            return false;
        }
    }
    return output->log != nullptr;
}

static void log_time(FILE *log)
{
    struct timespec now;
    struct tm parts;

    (void)clock_gettime(CLOCK_REALTIME, &now);
    (void)localtime_r(&now.tv_sec, &parts);
    (void)fprintf(log, "%02d:%02d:%02d.%03ld ", parts.tm_hour, parts.tm_min, parts.tm_sec,
                  now.tv_nsec / 1000000);
}

static void log_bytes(struct operation_output *output, const char *bytes, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (output->column == 0) {
            log_time(output->log);
        }
        (void)fputc(bytes[i], output->log);
        if (bytes[i] != '\n' && output->column + 1 < OUTPUT_LAST_MAX) {
            output->line[output->column] = bytes[i];
            output->line[output->column + 1] = '\0';
        }
        output->column = bytes[i] == '\n' ? 0 : output->column + 1;
    }
    (void)fflush(output->log);
}

void output_begin(struct operation_output *output, const char *const *words)
{
    log_bytes(output, "\n", output->column > 0);
    log_bytes(output, "$", 1);
    for (; *words != nullptr; words++) {
        (void)fprintf(output->log, " %s", *words);
    }
    log_bytes(output, "\n", 1);
    output->line[0] = '\0';
}

void output_connect(const struct operation_output *output, bool is_attached)
{
    for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++) {
        if (!is_attached || !isatty(fd)) {
            (void)dup2(output->pipes[is_attached ? fd : 0][1], fd);
        }
    }
}

static void copy_pipe(struct operation_output *output, int index)
{
    static char bytes[PIPE_HOLDS];
    ssize_t count = read(output->pipes[index][0], bytes, sizeof bytes);

    if (count <= 0) {
        output->pipes[index][0] = -1;
        (void)close(index); /* Whoever reads that must not wait for the other pipes. */
        return;
    }
    log_bytes(output, bytes, (size_t)count);
    for (ssize_t sent = 0, more = 0; index != 0 && sent < count && more >= 0; sent += more) {
        more = write(index, bytes + sent, (size_t)(count - sent));
    }
}

bool output_relay(struct operation_output *output, int other, int limit_ms)
{
    struct pollfd fds[OUTPUT_PIPES + 1];

    for (int i = 0; i <= OUTPUT_PIPES; i++) {
        fds[i] =
            (struct pollfd){.fd = i < OUTPUT_PIPES ? output->pipes[i][0] : other, .events = POLLIN};
    }
    (void)poll(fds, OUTPUT_PIPES + 1, limit_ms);
    for (int i = 0; i < OUTPUT_PIPES; i++) {
        if (fds[i].revents != 0) {
            copy_pipe(output, i);
        }
    }
    return fds[OUTPUT_PIPES].revents != 0;
}

void output_linger(struct operation_output *output)
{
    for (int i = 0; i < OUTPUT_PIPES; i++) {
        (void)close(output->pipes[i][1]);
    }
    for (int i = 0; i < OUTPUT_PIPES; i++) {
        while (output->pipes[i][0] >= 0) {
            (void)output_relay(output, -1, -1);
        }
    }
}
