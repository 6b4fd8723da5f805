package io.mpreg.engine.journal.spi;

/** The durability that a record reaches before it is confirmed. */
public enum SyncLevel {
    /** On stable storage: survives the loss of power. */
    DISK,
    /** Written to the operating system: survives the end of the process. */
    OS
}
