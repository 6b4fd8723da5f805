package io.mpreg.ledger.app;

/** An entry of the ledger. Its partner is its ordering key. */
public record Entry(long id, int partner) {

    public static final int PARTNERS = 3;

    /** Returns the entry with an id; the partners take turns. */
    public static Entry of(long id) {
        return new Entry(id, Math.floorMod(id, PARTNERS));
    }

    String key() {
        return "partner-" + partner;
    }
}
