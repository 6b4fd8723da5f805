package io.mpreg.ledger.app;

/** The message that a method sends onward when it has booked an entry. */
public record Receipt(Kind kind, Entry entry) {}
