package io.mpreg.ledger.app;

import io.mpreg.api.Headers;
import java.util.Locale;

/** The tenants of the ledger. All work belongs to one, which follows from its id. */
public enum Tenant {
    ACME,
    GLOBEX;

    /** Returns the tenant of an entry, a due time, a saga or the seed of a process. */
    public static Tenant of(long id) {
        // Each partner has both, and so does a run of entries that could make one batch.
        return values()[Math.floorMod(id / 2, values().length)];
    }

    static Tenant of(Kind kind, Entry entry) {
        return of(kind.isOfSaga() ? entry.id() / Saga.POSITIONS : entry.id());
    }

    /** Returns the name of its schema, or of its table where the ledger may create no schema. */
    public String place() {
        return "ledger_" + name().toLowerCase(Locale.ROOT);
    }

    /** Returns the headers by which another application sends for it, in any release. */
    public Headers headers() {
        return Headers.of("mpreg.carried.tenant", name());
    }
}
