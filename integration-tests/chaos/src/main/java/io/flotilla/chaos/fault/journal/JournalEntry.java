package io.flotilla.chaos.fault.journal;

import java.util.List;

/**
 * One action that must be undone.
 *
 * @param number    of the entry in its journal, from 1 on
 * @param kind      one of {@link Journal}'s, or any other that has a command
 * @param arguments what it is about
 * @param undo      command that undoes it, and does no harm if there is nothing to undo; empty for the journal's own kinds
 */
public record JournalEntry(long number, String kind, List<String> arguments, List<String> undo) {
    public JournalEntry {
        arguments = List.copyOf(arguments);
        undo = List.copyOf(undo);
    }

    /** The process that it is about, if its kind is about one that was known. */
    ProcessIdentity process() {
        return new ProcessIdentity(Long.parseLong(arguments.get(0)), Long.parseLong(arguments.get(1)));
    }

    @Override
    public String toString() {
        return kind + " " + String.join(" ", arguments);
    }
}
