"""A small window from which the file in the first argument can be dragged, as from a file manager."""

import pathlib
import sys

import gi

gi.require_version("Gdk", "3.0")
gi.require_version("Gtk", "3.0")
from gi.repository import Gdk, Gtk

uri = pathlib.Path(sys.argv[1]).as_uri()
button = Gtk.Button(label="Drag this file")
button.drag_source_set(Gdk.ModifierType.BUTTON1_MASK, [], Gdk.DragAction.COPY)
button.drag_source_add_uri_targets()
button.connect("drag-data-get", lambda _widget, _context, data, _info, _time: data.set_uris([uri]))
window = Gtk.Window(title="Drag source")
window.add(button)
window.set_default_size(120, 60)
window.move(0, 0)
window.show_all()
Gtk.main()
