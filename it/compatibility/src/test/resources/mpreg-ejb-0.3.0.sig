io.mpreg.engine.journal.JournalCommand method main(java.lang.String[]) public static void
