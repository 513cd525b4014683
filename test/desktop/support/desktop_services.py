"""Mocks of the services that a full desktop provides on the bus: logind, a power manager and a file manager.

Each call is printed as one line of JSON. SIGUSR1 announces a shutdown, as logind does.
"""

import json
import os
import signal

from gi.repository import Gio, GLib

LOGIND = ("org.freedesktop.login1", "/org/freedesktop/login1", "org.freedesktop.login1.Manager")
POWER = ("org.freedesktop.PowerManagement", "/org/freedesktop/PowerManagement/Inhibit", "org.freedesktop.PowerManagement.Inhibit")
FILES = ("org.freedesktop.FileManager1", "/org/freedesktop/FileManager1", "org.freedesktop.FileManager1")

# The argument types and result types of each method.
METHODS = {
    LOGIND: {"Inhibit": (["s", "s", "s", "s"], ["h"])},
    POWER: {"Inhibit": (["s", "s"], ["u"]), "UnInhibit": (["u"], [])},
    FILES: {"ShowItems": (["as", "s"], [])},
}


def report(event, *args):
    print(json.dumps({"event": event, "args": args}), flush=True)


def grant_lock(invocation, what):
    """A logind lock is a file descriptor, which its holder closes to release the lock."""
    read_end, write_end = os.pipe()
    GLib.io_add_watch(read_end, GLib.PRIORITY_DEFAULT, GLib.IO_HUP, lambda *_: report("login1.Released", what))
    descriptors = Gio.UnixFDList.new()
    descriptors.append(write_end)
    os.close(write_end)
    invocation.return_value_with_unix_fd_list(GLib.Variant("(h)", (0,)), descriptors)
    # The list would otherwise keep its copy of the descriptor open for as long as the invocation exists.
    GLib.idle_add(close_when_sent, descriptors)


def close_when_sent(descriptors):
    bus.flush_sync(None)
    for descriptor in descriptors.steal_fds():
        os.close(descriptor)


def handle_call(_bus, _sender, _path, interface, method, parameters, invocation):
    args = parameters.unpack()
    report(f"{interface.split('.')[2]}.{method}", *args)
    if interface == LOGIND[2]:
        grant_lock(invocation, args[0])
    else:
        invocation.return_value(GLib.Variant("(u)", (1,)) if method == "Inhibit" else None)


def describe_interface(interface, methods):
    xml = ""
    for method, (inputs, outputs) in methods.items():
        args = [f'<arg type="{one}" direction="in"/>' for one in inputs]
        args += [f'<arg type="{one}" direction="out"/>' for one in outputs]
        xml += f'<method name="{method}">{"".join(args)}</method>'
    return Gio.DBusNodeInfo.new_for_xml(f'<node><interface name="{interface}">{xml}</interface></node>').interfaces[0]


def announce_shutdown():
    bus.emit_signal(None, LOGIND[1], LOGIND[2], "PrepareForShutdown", GLib.Variant("(b)", (True,)))
    return GLib.SOURCE_CONTINUE


bus = Gio.bus_get_sync(Gio.BusType.SESSION)
GLib.unix_signal_add(GLib.PRIORITY_DEFAULT, signal.SIGUSR1, announce_shutdown)
for (name, path, interface_name), its_methods in METHODS.items():
    bus.register_object(path, describe_interface(interface_name, its_methods), handle_call)
    Gio.bus_own_name_on_connection(bus, name, Gio.BusNameOwnerFlags.NONE)
GLib.MainLoop().run()
