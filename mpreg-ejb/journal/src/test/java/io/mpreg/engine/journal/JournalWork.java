package io.mpreg.engine.journal;

/** The work of a journal's writer and keeper, done on the test's thread. */
public final class JournalWork {

    private JournalWork() {}

    /** Writes everything that is pending, and compacts. */
    public static void work(Journal journal) {
        while (journal.drive()) {
            // Listeners may have appended more.
        }
        journal.keep();
        while (journal.drive()) {
            // Listeners may have appended more.
        }
    }
}
