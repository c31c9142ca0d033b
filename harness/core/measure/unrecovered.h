/* Why callers have not recovered from a disturbance. Stored reports hold these very words as
   `unrecovered_why`, and are drawn by them, so they must not change. */
#ifndef BASCULE_CORE_MEASURE_UNRECOVERED_H
#define BASCULE_CORE_MEASURE_UNRECOVERED_H

static const char unrecovered_no_quiet[] = "no quiet second before the end";
static const char unrecovered_open_request[] = "a request was still open at the end";
static const char unrecovered_nobody_else[] = "nobody else served";
static const char unrecovered_dark[] = "dark";
static const char unrecovered_unreached[] = "no request reached a node";
static const char unrecovered_operation[] = "the operation was not over";
static const char unrecovered_page_unwell[] = "the page was not well again before the end";
static const char unrecovered_task_undone[] = "the task was not done once before the end";

#endif
