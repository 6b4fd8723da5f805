package io.mpreg.engine.monitor;

/** The level of detail at which a system is monitored. */
public enum MonitorLevel {
    /** Nothing is counted or stored. */
    OFF,
    /** All events are counted; only failures are stored. */
    ERRORS,
    /** All events are counted and stored. */
    ALL
}
