/* The faults that the relay before one node has now, found by their numbers. */
#include "proxy/rules/faults.h"

static size_t find(const struct relay_faults *faults, uint32_t number)
{
    size_t i = 0;
    while (i < faults->count && faults->items[i]->order.fault != number) {
        i++;
    }
    return i;
}

struct wire_fault *relay_faults_add(struct relay_faults *faults, const struct proxy_fault *order)
{
    if (!shaper_knows(order) || faults->count == RELAY_FAULTS_MAX ||
        find(faults, order->fault) < faults->count) {
        return nullptr;
    }
    struct wire_fault *fault = ARENA_NEW(faults->arena, struct wire_fault);
    fault->order = *order;
    faults->items[faults->count++] = fault;
    return fault;
}

struct wire_fault *relay_faults_remove(struct relay_faults *faults, uint32_t number)
{
    size_t place = find(faults, number);
    if (place == faults->count) {
        return nullptr;
    }
    struct wire_fault *removed = faults->items[place];
    faults->count--;
    for (size_t i = place; i < faults->count; i++) {
        faults->items[i] = faults->items[i + 1];
    }
    return removed;
}

bool relay_faults_grip(struct relay_faults *faults, struct wire_fault *fault, uint64_t connection,
                       uint64_t from_bytes, struct grip **grips)
{
    if (!shaper_chooses(&fault->order, faults->seed, connection)) {
        return false;
    }
    struct grip *grip = faults->free_grips;
    if (grip == nullptr) {
        grip = ARENA_NEW(faults->arena, struct grip);
    } else {
        faults->free_grips = grip->next;
    }
    *grip = (struct grip){.fault = fault, .from_bytes = from_bytes};
    while (*grips != nullptr) {
        grips = &(*grips)->next;
    }
    *grips = grip;
    return true;
}

bool relay_faults_release(struct relay_faults *faults, const struct wire_fault *fault,
                          struct grip **grips)
{
    while (*grips != nullptr && (*grips)->fault != fault) {
        grips = &(*grips)->next;
    }
    struct grip *grip = *grips;
    if (grip == nullptr) {
        return false;
    }
    *grips = grip->next;
    grip->next = faults->free_grips;
    faults->free_grips = grip;
    return true;
}

void relay_faults_release_all(struct relay_faults *faults, struct grip **grips)
{
    while (*grips != nullptr) {
        (void)relay_faults_release(faults, (*grips)->fault, grips);
    }
}
