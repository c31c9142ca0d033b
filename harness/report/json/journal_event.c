/* One function for each kind of event writes its members. */
#include "report/json/journal_event.h"

#include "base/check.h"
#include "base/fnv.h"
#include "base/request_form.h"
#include "report/json/report_register.h"

static void add_features(struct text *line, unsigned features)
{
    const char *separator = "[";

    member_add_name(line, "features");
    for (unsigned bit = 0; bit < CLIENT_FEATURES; bit++) {
        if ((features & 1U << bit) != 0) {
            text_printf(line, "%s\"%s\"", separator, client_feature_word(bit));
            separator = ",";
        }
    }
    text_add(line, features == 0 ? "[]" : "]");
}

static void add_request(struct text *line, const struct event *event)
{
    member_add_number(line, "request", event->request.request);
    member_add_time(line, "started", event->request.started);
    member_add_number(line, "client", event->request.client);
    member_add_number(line, "mix", event->request.mix);
}

static void add_attempt(struct text *line, const struct event *event)
{
    member_add_number(line, "attempt", event->attempt.attempt);
    member_add_index(line, "request", event->attempt.request, REQUEST_NONE);
    member_add_number(line, "client", event->attempt.client);
    member_add_word(line, "purpose",
                    attempt_purpose_word((enum attempt_purpose)event->attempt.purpose));
}

static void add_attempt_end(struct text *line, const struct event *event)
{
    enum outcome outcome = (enum outcome)event->attempt_end.outcome;

    member_add_number(line, "attempt", event->attempt_end.attempt);
    member_add_index(line, "request", event->attempt_end.request, REQUEST_NONE);
    member_add_number(line, "client", event->attempt_end.client);
    member_add_word(line, "outcome", outcome_word(outcome));
    member_add_number(line, "status", event->attempt_end.status);
    member_add_bool(line, "sent", event->attempt_end.sent);
    member_add_bool(line, "reused", event->attempt_end.reused);
    if (outcome == OUTCOME_ANSWER) {
        member_add_hash(line, "body_hash", event->attempt_end.body_hash);
    } else {
        member_add_string(line, "body_hash", nullptr);
    }
}

/* How much is known of an answer differs from client to client. */
static void add_answer_facts(struct text *line, const struct answer_facts *answer)
{
    static const char *const flaws[JSON_FLAWS] = {[JSON_LAX] = "lax",
                                                  [JSON_GARBLED] = "garbled",
                                                  [JSON_BOM] = "marked",
                                                  [JSON_GUARDED] = "guarded",
                                                  [JSON_COMPLAINS] = "complains"};
    bool is_told = (answer->flags & ANSWER_TOLD) != 0;
    bool is_hollow = (answer->flags & ANSWER_HOLLOW) != 0;
    bool is_encoded = (answer->flags & ANSWER_ENCODED) != 0;

    if (is_told) {
        member_add_string(line, "media_type", answer->media_type);
        member_add_number(line, "length", answer->length);
    }
    if (is_told || is_hollow) {
        member_add_bool(line, "hollow", is_hollow);
    }
    if (is_told) {
        member_add_bool(line, "open_ended", (answer->flags & ANSWER_OPEN_ENDED) != 0);
    }
    if (is_told || is_encoded) {
        member_add_bool(line, "encoded", is_encoded);
    }
    if (answer->is_circle) {
        member_add_bool(line, "circle", true);
    }
    for (unsigned flaw = 0; flaw < JSON_FLAWS; flaw++) {
        if (answer_has_flaw(answer, flaw)) {
            member_add_bool(line, flaws[flaw], true);
        }
    }
    if (answer->shows_end) {
        member_add_bool(line, "shows_end", true);
    }
    if (answer->is_unclosed) {
        member_add_bool(line, "unclosed", true);
    }
    if (answer->body != BODY_UNJUDGED) {
        member_add_bool(line, "body_right", answer->body == BODY_RIGHT);
    }
}

static void add_request_end(struct text *line, const struct event *event)
{
    member_add_number(line, "request", event->request_end.request);
    member_add_index(line, "attempt", event->request_end.attempt, ATTEMPT_NONE);
    member_add_number(line, "client", event->request_end.client);
    member_add_word(line, "outcome", outcome_word((enum outcome)event->request_end.outcome));
    member_add_number(line, "status", event->request_end.status);
    member_add_number(line, "attempts", event->request_end.attempts);
    if (event->request_end.has_body_hash) {
        member_add_hash(line, "body_hash", event->request_end.body_hash);
    }
    if (event->request_end.why != nullptr) {
        member_add_string(line, "why", event->request_end.why);
    }
    add_answer_facts(line, &event->request_end.answer);
}

static void add_fault(struct text *line, const struct event *event)
{
    enum confirmed_by confirmed_by = (enum confirmed_by)event->fault.confirmed_by;

    member_add_number(line, "fault", event->fault.fault);
    if (event->kind == EVENT_FAULT_APPLIED) {
        member_add_bool(line, "was_up", event->fault.was_up);
        if (event->fault.was_used) {
            member_add_bool(line, "was_used", true);
        }
    }
    if (event->kind == EVENT_FAULT_EFFECTIVE || event->kind == EVENT_FAULT_CLEARED) {
        member_add_word(line, "confirmed_by", confirmed_by_word(confirmed_by));
    }
    if (event->kind == EVENT_FAULT_CLEARED) {
        member_add_number(line, "hits", event->fault.hits);
    }
    if (event->kind == EVENT_FAULT_FAILED) {
        if (confirmed_by != CONFIRMED_BY_NOTHING) {
            member_add_word(line, "confirmed_by", confirmed_by_word(confirmed_by));
        }
        member_add_string(line, "text", event->fault.text);
    }
}

static void add_node_change(struct text *line, const struct event *event)
{
    member_add_word(line, "state", node_state_word((enum node_state)event->node_change.state));
    member_add_bool(line, "planned", event->node_change.planned);
    member_add_string(line, "why", event->node_change.why);
    if (event->node_change.open_for > 0) {
        member_add_number(line, "open_for", (uint64_t)event->node_change.open_for);
    }
    if (event->node_change.signal != 0) {
        member_add_number(line, "signal", event->node_change.signal);
        member_add_bool(line, "out_of_memory", event->node_change.out_of_memory);
    }
}

static void add_belief(struct text *line, const struct event *event)
{
    member_add_number(line, "client", event->belief.client);
    member_add_word(line, "belief", belief_word((enum belief)event->belief.belief));
    member_add_string(line, "why", event->belief.why);
}

static void add_status(struct text *line, const struct event *event)
{
    nanos latency = event->status.latency;

    member_add_number(line, "client", event->status.client);
    member_add_time(line, "asked", event->status.asked);
    member_add_word(line, "belief", belief_word((enum belief)event->status.belief));
    member_add_time(line, "latency", latency == 0 ? NANOS_NEVER : latency);
    member_add_bool(line, "active", event->status.active);
}

static void add_alert(struct text *line, const struct event *event)
{
    member_add_number(line, "alert", event->alert.alert);
    member_add_bool(line, "raised", event->alert.raised);
    member_add_string(line, "why", event->alert.why);
}

static void add_hook(struct text *line, const struct event *event)
{
    bool exited = event->hook.end == HOOK_EXITED;

    member_add_number(line, "alert", event->hook.alert);
    member_add_word(line, "end", hook_end_word((enum hook_end)event->hook.end));
    member_add_index(line, "status", exited ? event->hook.exit_status : UINT32_MAX, UINT32_MAX);
}

static void add_form(struct text *line, uint64_t form)
{
    if (form != REQUEST_FORM_UNKNOWN) {
        member_add_number(line, "form", form);
    }
}

static void add_executed(struct text *line, const struct event *event)
{
    member_add_time(line, "end", event->executed.end);
    member_add_index(line, "request", event->executed.request, REQUEST_NONE);
    member_add_word(line, "method", http_method_word((enum http_method)event->executed.method));
    member_add_number(line, "status", event->executed.status);
    member_add_number(line, "incarnation", event->executed.incarnation);
    member_add_bool(line, "executed", event->executed.executed);
    member_add_bool(line, "cut", event->executed.cut);
    member_add_hash(line, "body_hash", event->executed.body_hash);
    member_add_hash(line, "answer_hash", event->executed.answer_hash);
    add_form(line, event->executed.form);
}

static void add_command(struct text *line, const struct event *event)
{
    member_add_number(line, "fault", event->command.fault);
    member_add_number(line, "client", event->command.client);
    member_add_bool(line, "done", event->command.done);
    member_add_string(line, "why", event->command.why);
}

static void add_stream(struct text *line, const struct event *event)
{
    member_add_number(line, "stream", event->stream.stream);
    member_add_number(line, "opening", event->stream.opening);
    member_add_number(line, "client", event->stream.client);
    if (event->kind == EVENT_STREAM_OPEN) {
        member_add_number(line, "last_event", event->stream.number);
    } else if (event->kind == EVENT_STREAM_EVENT) {
        member_add_number(line, "number", event->stream.number);
        member_add_bool(line, "dropped", event->stream.dropped);
        if (event->stream.traits != 0) {
            member_add_number(line, "traits", event->stream.traits);
            member_add_number(line, "family", event->stream.family);
            member_add_number(line, "members", event->stream.members);
        }
        if (event->stream.is_error) {
            member_add_bool(line, "error", true);
        }
        if (event->stream.hint != ERROR_HINT_NONE) {
            member_add_bool(line, "hint", true);
            member_add_bool(line, "vague", event->stream.hint == ERROR_HINT_VAGUE);
        }
        if (event->stream.is_heartbeat) {
            member_add_bool(line, "heartbeat", true);
        }
    } else if (event->kind == EVENT_STREAM_OPENED) {
        member_add_number(line, "status", event->stream.status);
    } else {
        member_add_word(line, "outcome", outcome_word((enum outcome)event->stream.outcome));
        member_add_number(line, "status", event->stream.status);
        member_add_string(line, "why", event->stream.why);
    }
}

static void add_client(struct text *line, const struct event *event)
{
    member_add_number(line, "client", event->client.client);
}

static void add_panic(struct text *line, const struct event *event)
{
    member_add_number(line, "client", event->client.client);
    member_add_bool(line, "on", event->client.on);
}

static void add_lateness(struct text *line, const struct event *event)
{
    member_add_time(line, "lateness", event->turn.lateness);
}

static void add_phase(struct text *line, const struct event *event)
{
    member_add_word(line, "phase", phase_word((enum phase)event->phase.phase));
}

static void add_handshake(struct text *line, const struct event *event)
{
    member_add_string(line, "why", event->handshake.why);
}

static void add_problem(struct text *line, const struct event *event)
{
    member_add_word(line, "reason", reason_code((enum reason)event->problem.reason));
    member_add_string(line, "text", event->problem.text);
}

/* Pictures stand in the report alone. */
static void add_page_facts(struct text *line, const struct page_facts *page)
{
    static const bool spanned[PAGE_SIGNS] = {
#define PAGE_SIGN(name, word, has_span) [PAGE_##name] = (has_span),
#include "core/journal/page_signs.def"
#undef PAGE_SIGN
    };

    member_add_word(line, "page", page_sign_word((enum page_sign)page->sign));
    if (page->sign == PAGE_FLAW) {
        member_add_word(line, "reason", reason_code((enum reason)page->reason));
    }
    if (page->sign == PAGE_STARVED) {
        member_add_time(line, "length", page->length);
    }
    if (spanned[page->sign]) {
        member_add_time(line, "span", page->span);
    }
    if (page->sign == PAGE_DATA || page->sign == PAGE_FAILED) {
        member_add_bool(line, "relayed", page->is_relayed);
    }
    if (page->is_early) {
        member_add_bool(line, "early", true);
    }
    if ((page->sign == PAGE_DATA || page->sign == PAGE_SERVED || page->sign == PAGE_UNANSWERED) &&
        page->bytes >= 0) {
        member_add_number(line, "bytes", (uint64_t)page->bytes);
    }
    if (page->question != 0) {
        member_add_number(line, "question", page->question);
    }
    if (page->sign < PAGE_BEFORE && page->text[0] != '\0') {
        member_add_string(line, "text", page->text);
    }
}

static void add_program(struct text *line, const struct event *event)
{
    member_add_number(line, "client", event->program.client);
    if (event->program.page.sign != PAGE_NO_SIGN) {
        add_page_facts(line, &event->program.page);
    } else {
        add_features(line, event->program.features);
    }
}

static void add_leader(struct text *line, const struct event *event)
{
    member_add_number(line, "fault", event->leader.fault);
    member_add_string(line, "text", event->leader.text);
}

static void add_operation(struct text *line, const struct event *event)
{
    static const char *const stages[OPERATION_STAGES] = {[OPERATION_TRUE_BEFORE] = "true_before",
                                                         [OPERATION_STARTED] = "started",
                                                         [OPERATION_EXITED] = "exited",
                                                         [OPERATION_LEFTOVER_FAILED] =
                                                             "leftover_failed",
                                                         [OPERATION_DONE] = "done",
                                                         [OPERATION_RESUMED] = "resumed",
                                                         [OPERATION_UNDONE] = "undone"};

    member_add_number(line, "fault", event->operation.fault);
    member_add_string(line, "stage", stages[event->operation.stage]);
    member_add_number(line, "status", event->operation.status);
    member_add_string(line, "last_words", event->operation.last_words);
}

static void add_verified(struct text *line, const struct event *event)
{
    member_add_number(line, "request", event->verified.request);
    member_add_number(line, "status", event->verified.status);
    member_add_bool(line, "found", event->verified.found);
    if (event->verified.is_on_no_node) {
        member_add_bool(line, "on_no_node", true);
    }
}

static void add_registered(struct text *line, const struct event *event)
{
    static const char *const steps[] = {"write", "read", "kept", "copy"};
    const char *word = report_register_word(event->registered.value);

    member_add_string(line, "step", steps[event->registered.step]);
    member_add_number(line, "request", event->registered.request);
    member_add_number(line, "key", event->registered.key);
    if (word != nullptr) {
        member_add_string(line, "value", word);
    } else {
        member_add_number(line, "value", event->registered.value);
    }
    if (event->registered.is_owed) {
        member_add_bool(line, "owed", true);
    }
}

static void add_arrived(struct text *line, const struct event *event)
{
    member_add_index(line, "request", event->arrived.request, REQUEST_NONE);
    add_form(line, event->arrived.form);
    if (event->arrived.is_get) {
        member_add_bool(line, "get", true);
    }
}

static void add_answered(struct text *line, const struct event *event)
{
    member_add_number(line, "status", event->arrived.status);
}

static void add_replied(struct text *line, const struct event *event)
{
    member_add_number(line, "request", event->arrived.request);
    member_add_number(line, "status", event->arrived.status);
    if (event->arrived.is_get) {
        member_add_bool(line, "get", true);
    }
    if (event->arrived.body.length != 0) {
        member_add_number(line, "length", event->arrived.body.length);
    }
    if (event->arrived.body.may_go_on) {
        member_add_bool(line, "may_go_on", true);
    }
    if (event->arrived.body.is_open_ended) {
        member_add_bool(line, "open_ended", true);
    }
    if (event->arrived.body.is_html) {
        member_add_bool(line, "html", true);
    }
    if (event->arrived.body.hash != 0) {
        member_add_hash(line, "body_hash", event->arrived.body.hash);
    }
}

static void add_asked(struct text *line, const struct event *event)
{
    member_add_time(line, "end", event->asked.end);
    member_add_word(line, "outcome", outcome_word((enum outcome)event->asked.outcome));
    member_add_number(line, "status", event->asked.status);
    member_add_bool(line, "right", event->asked.right);
}

static void (*const members[EVENT_KINDS])(struct text *line, const struct event *event) = {
    [EVENT_REQUEST] = add_request,
    [EVENT_ATTEMPT] = add_attempt,
    [EVENT_ATTEMPT_END] = add_attempt_end,
    [EVENT_REQUEST_END] = add_request_end,
    [EVENT_FAULT_PLANNED] = add_fault,
    [EVENT_FAULT_APPLIED] = add_fault,
    [EVENT_FAULT_EFFECTIVE] = add_fault,
    [EVENT_FAULT_CLEARED] = add_fault,
    [EVENT_FAULT_FAILED] = add_fault,
    [EVENT_NODE] = add_node_change,
    [EVENT_BELIEF] = add_belief,
    [EVENT_ACTIVE] = add_client,
    [EVENT_PANIC] = add_panic,
    [EVENT_STATUS] = add_status,
    [EVENT_ALERT] = add_alert,
    [EVENT_ALERT_HOOK] = add_hook,
    [EVENT_EXECUTED] = add_executed,
    [EVENT_TURN] = add_lateness,
    [EVENT_STALL] = add_lateness,
    [EVENT_PHASE] = add_phase,
    [EVENT_COMMAND] = add_command,
    [EVENT_PROBLEM] = add_problem,
    [EVENT_HANDSHAKE_FAILED] = add_handshake,
    [EVENT_STREAM_OPEN] = add_stream,
    [EVENT_STREAM_OPENED] = add_stream,
    [EVENT_STREAM_EVENT] = add_stream,
    [EVENT_STREAM_END] = add_stream,
    [EVENT_CLIENT] = add_program,
    [EVENT_LEADER] = add_leader,
    [EVENT_OPERATION] = add_operation,
    [EVENT_VERIFIED] = add_verified,
    [EVENT_REGISTER] = add_registered,
    [EVENT_ARRIVED] = add_arrived,
    [EVENT_UNNUMBERED] = add_arrived,
    [EVENT_ANSWERED] = add_answered,
    [EVENT_ABANDONED] = add_arrived,
    [EVENT_CALLED] = add_arrived,
    [EVENT_REPLIED] = add_replied,
    [EVENT_ASKED] = add_asked,
    [EVENT_NEWCOMER] = add_asked,
};

static void add_destination(struct text *line, const struct scenario *scenario,
                            const struct answer_facts *answer)
{
    if ((answer->flags & ANSWER_LEADS_ON) != 0) {
        member_add_word(line, "leads_to", scenario->nodes[answer->leads_to].name);
    }
    if ((answer->flags & ANSWER_LEADS_AWAY) != 0) {
        member_add_bool(line, "leads_away", true);
    }
    if ((answer->flags & ANSWER_LEADS_INWARD) != 0) {
        member_add_bool(line, "leads_inward", true);
    }
    if ((answer->flags & ANSWER_LEADS_BACK) != 0) {
        member_add_bool(line, "leads_back", true);
    }
}

void journal_event_add(struct text *line, const struct scenario *scenario,
                       const struct event *event)
{
    CHECK(event->kind < EVENT_KINDS && members[event->kind] != nullptr);
    member_begin_line(line, event->at);
    member_add_number(line, "seq", event->sequence);
    member_add_word(line, "event", event_kind_word((enum event_kind)event->kind));
    if (event->node != NODE_NONE) {
        CHECK(event->node < scenario->process_count);
        member_add_word(line, "node", scenario->nodes[event->node].name);
    }
    members[event->kind](line, event);
    if (event->kind == EVENT_REQUEST_END) {
        add_destination(line, scenario, &event->request_end.answer);
    }
    text_add_bytes(line, "}\n", 2);
}

uint64_t journal_event_digest(struct arena *scratch, const struct scenario *scenario,
                              const struct journal *journal)
{
    char *buffer = arena_alloc(scratch, JOURNAL_EVENT_BYTES_MAX + 1);
    uint64_t digest = FNV_START;

    for (size_t i = 0; i < journal->count; i++) {
        struct text line;
        text_init(&line, buffer, JOURNAL_EVENT_BYTES_MAX + 1);
        journal_event_add(&line, scenario, journal_at(journal, i));
        digest = fnv_add(digest, buffer, line.length);
    }
    return digest;
}
