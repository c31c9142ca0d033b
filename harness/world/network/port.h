/* Questions about a port: whether somebody listens there, and who holds it. */
#ifndef BASCULE_WORLD_NETWORK_PORT_H
#define BASCULE_WORLD_NETWORK_PORT_H

#include "base/error.h"
#include "base/nanos.h"

#include <stddef.h>
#include <stdint.h>

#define PORT_OWNER_TEXT_MAX 96

enum port_answer {
    PORT_REFUSES, /* nobody listens there */
    PORT_ACCEPTS,
    PORT_SILENT, /* packets are lost on the way, or its queue is full: nobody can tell */
};

/* Asks by a connection, which ends at once, to that port of a near address (IPv4, host byte order).
   Takes microseconds, and 5 ms if it is silent. */
enum port_answer port_ask(uint32_t address, uint16_t port);
/* Returns whether that port has a wildcard listener, without connecting to it. */
bool port_listens_everywhere(uint16_t port);

/* Returns whether a connection to that port has brought bytes to the process that listens there. It
   is still open, or ended within that time. */
bool port_is_used(uint16_t port, nanos within);

/* Returns whether the kernel will send lost bytes to that port again within that time. */
bool port_awaits_retransmission(uint16_t port, nanos within);

/* Finds so many loopback ports that nobody uses now, all different. */
int port_find_free(uint16_t *ret_ports, size_t count, struct error *reterr);

/* The socket that listens on the port in the network of that process ("4711", "self"), as the links
   in /proc/PID/fd name it. False: nobody listens there. */
#define PORT_SOCKET_MAX 64
bool port_find_listener(const char *pid, uint16_t port, char ret_link[static PORT_SOCKET_MAX]);
bool port_is_held_by(const char *pid, const char *socket_link);

/* "process 4711 (nginx)", or "another process" if the kernel does not tell us. */
void port_owner_text(uint16_t port, char ret_text[static PORT_OWNER_TEXT_MAX]);

#endif
