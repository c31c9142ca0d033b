/* How is a single event told? */
#include "base/check.h"
#include "core/trace/parts.h"

#include <inttypes.h>

static void add_client(struct trace_story *story, uint16_t client)
{
    if (story->scenario->client.instances > 1) {
        text_printf(&story->text, "client %u: ", client);
    }
}

static void tell_fault(struct trace_story *story, const struct event *event)
{
    const struct fault *fault = event->fault.fault < story->scenario->fault_count
                                    ? &story->scenario->faults[event->fault.fault]
                                    : nullptr;
    const char *node = trace_node(story, event->node);
    struct text *text = &story->text;

    text_printf(text, "fault %s ", trace_fault(story, event->fault.fault));
    if (event->kind == EVENT_FAULT_PLANNED) {
        text_printf(text, "planned on %s: ", node);
        if (fault != nullptr) {
            trace_add_fault(story, fault);
        }
    } else if (event->kind == EVENT_FAULT_APPLIED && fault != nullptr &&
               fault_kind_class(fault->kind) == FAULT_CLASS_CLIENT) {
        text_printf(text, "applied to %s", node); /* An order does not look at the process. */
    } else if (event->kind == EVENT_FAULT_APPLIED) {
        text_printf(text, "applied to %s, which was %s", node,
                    event->fault.was_up ? "up" : "not up");
    } else if (event->kind == EVENT_FAULT_FAILED) {
        text_printf(text, "failed on %s: %s", node, event->fault.text);
    } else {
        text_printf(text, "%s on %s, confirmed by %s",
                    event->kind == EVENT_FAULT_EFFECTIVE ? "effective" : "cleared", node,
                    confirmed_by_word((enum confirmed_by)event->fault.confirmed_by));
        if (event->kind == EVENT_FAULT_CLEARED && fault != nullptr &&
            fault_kind_counts_hits(fault->kind)) {
            text_printf(text, ", %" PRIu64 " hits", event->fault.hits);
        }
    }
}

static void tell_node(struct trace_story *story, const struct event *event)
{
    const char *why = event->node_change.why;

    text_printf(&story->text, "node %s is %s%s%s%s", trace_node(story, event->node),
                node_state_word((enum node_state)event->node_change.state),
                event->node_change.planned ? "" : ", unplanned", why[0] != '\0' ? ": " : "", why);
}

static void tell_command(struct trace_story *story, const struct event *event)
{
    add_client(story, event->command.client);
    text_printf(&story->text, "command %s: %s%s%s", trace_fault(story, event->command.fault),
                event->command.done ? "done" : "refused", event->command.why[0] != '\0' ? ", " : "",
                event->command.why);
}

static void tell_alert(struct trace_story *story, const struct event *event)
{
    text_printf(&story->text, "alert %" PRIu32 ": %s %s: %s", event->alert.alert,
                trace_node(story, event->node), event->alert.raised ? "failed" : "is healthy again",
                event->alert.why);
}

static void tell_hook(struct trace_story *story, const struct event *event)
{
    text_printf(&story->text, "hook of alert %" PRIu32 ": %s", event->hook.alert,
                hook_end_word((enum hook_end)event->hook.end));
    if (event->hook.end == HOOK_EXITED) {
        text_printf(&story->text, ", status %u", event->hook.exit_status);
    }
}

static void tell_problem(struct trace_story *story, const struct event *event)
{
    text_printf(&story->text, "problem %s", reason_code((enum reason)event->problem.reason));
    if (event->node != NODE_NONE) {
        text_printf(&story->text, " of %s", trace_node(story, event->node));
    }
    text_printf(&story->text, ": %s", event->problem.text);
}

static void tell_belief(struct trace_story *story, const struct event *event)
{
    add_client(story, event->belief.client);
    text_printf(&story->text, "client believes %s %s: %s", trace_node(story, event->node),
                belief_word((enum belief)event->belief.belief), event->belief.why);
}

static void tell_panic(struct trace_story *story, const struct event *event)
{
    add_client(story, event->client.client);
    text_add(&story->text,
             event->client.on ? "client panics: every node is ejected" : "client panics no longer");
}

static void tell_active(struct trace_story *story, const struct event *event)
{
    add_client(story, event->client.client);
    text_printf(&story->text, "client prefers %s", trace_node(story, event->node));
}

static void tell_leader(struct trace_story *story, const struct event *event)
{
    text_printf(&story->text, "%s says that it leads: %s", trace_node(story, event->node),
                event->leader.text);
}

static void tell_stall(struct trace_story *story, const struct event *event)
{
    text_add(&story->text, "the harness stood still for ");
    trace_add_length(story, event->turn.lateness);
}

void trace_add_event(struct trace_story *story, const struct event *event)
{
    switch ((enum event_kind)event->kind) {
    case EVENT_NODE:
        tell_node(story, event);
        return;
    case EVENT_BELIEF:
        tell_belief(story, event);
        return;
    case EVENT_ACTIVE:
        tell_active(story, event);
        return;
    case EVENT_PANIC:
        tell_panic(story, event);
        return;
    case EVENT_ALERT:
        tell_alert(story, event);
        return;
    case EVENT_ALERT_HOOK:
        tell_hook(story, event);
        return;
    case EVENT_STALL:
        tell_stall(story, event);
        return;
    case EVENT_PHASE:
        text_printf(&story->text, "phase %s", phase_word((enum phase)event->phase.phase));
        return;
    case EVENT_COMMAND:
        tell_command(story, event);
        return;
    case EVENT_PROBLEM:
        tell_problem(story, event);
        return;
    case EVENT_LEADER:
        tell_leader(story, event);
        return;
    case EVENT_FAULT_PLANNED:
    case EVENT_FAULT_APPLIED:
    case EVENT_FAULT_EFFECTIVE:
    case EVENT_FAULT_CLEARED:
    case EVENT_FAULT_FAILED:
        tell_fault(story, event);
        return;
    case EVENT_REQUEST:
    case EVENT_ATTEMPT:
    case EVENT_ATTEMPT_END:
    case EVENT_REQUEST_END:
    case EVENT_EXECUTED:
    case EVENT_TURN:
    case EVENT_STATUS:
    case EVENT_STREAM_OPEN:
    case EVENT_STREAM_OPENED:
    case EVENT_STREAM_EVENT:
    case EVENT_STREAM_END:
    case EVENT_CLIENT:
    case EVENT_REGISTER:
    case EVENT_VERIFIED:
    case EVENT_OPERATION:
    case EVENT_HANDSHAKE_FAILED:
    case EVENT_UNNUMBERED:
    case EVENT_ANSWERED:
    case EVENT_ABANDONED:
    case EVENT_CALLED:
    case EVENT_REPLIED:
    case EVENT_ARRIVED:
    case EVENT_ASKED:
    case EVENT_NEWCOMER:
    case EVENT_KINDS:
        break;
    }
    CHECK(false);
}
