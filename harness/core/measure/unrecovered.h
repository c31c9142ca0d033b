/* Why callers have not recovered from a disturbance. Stored reports hold these very words as
   `unrecovered_why`, and are drawn by them, so they must not change. */
#ifndef BASCULE_CORE_MEASURE_UNRECOVERED_H
#define BASCULE_CORE_MEASURE_UNRECOVERED_H

static const char UNRECOVERED_NO_QUIET[] = "no quiet second before the end";
static const char UNRECOVERED_OPEN_REQUEST[] = "a request was still open at the end";
static const char UNRECOVERED_NOBODY_ELSE[] = "nobody else served";
static const char UNRECOVERED_DARK[] = "dark";
static const char UNRECOVERED_UNREACHED[] = "no request reached a node";
static const char UNRECOVERED_OPERATION[] = "the operation was not over";
static const char UNRECOVERED_PAGE_UNWELL[] = "the page was not well again before the end";
static const char UNRECOVERED_TASK_UNDONE[] = "the task was not done once before the end";

#endif
