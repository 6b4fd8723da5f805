package io.mpreg.cli.jms.wiring;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The things that the user must know, each with the class or file that causes it. */
public final class Findings {
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    /** Adds an assumption, or a setting that has no effect. */
    public void note(String place, String text) {
        notes.add(place + ": " + text);
    }

    /** Adds a reason why a part of the application will not work, with its remedy. */
    public void problem(String place, String text) {
        problems.add(place + ": " + text);
    }

    public List<String> notes() {
        return List.copyOf(notes);
    }

    public List<String> problems() {
        return List.copyOf(problems);
    }
}
