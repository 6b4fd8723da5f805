package io.mpreg.it.compatibility.twin.scene;

import java.util.concurrent.atomic.AtomicInteger;

/** A payload whose constructor draws a number. It needs only the JDK, so any loader can load it. */
public class Ticket {
    private static final AtomicInteger DRAWN = new AtomicInteger();

    public int number = DRAWN.incrementAndGet();
    public String holder = "anyone";
}
