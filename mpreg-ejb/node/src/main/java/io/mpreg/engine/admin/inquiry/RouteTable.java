package io.mpreg.engine.admin.inquiry;

import io.mpreg.engine.admin.inquiry.MemberSteps.Step;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The handlers of routes such as {@code PUT /queues/{queue}}, each with the member on which it
 * runs. It is filled before the first request, and then only read.
 */
public final class RouteTable {
    private final Map<String, Function<Inquiry, Row>> handlers = new HashMap<>();
    private final MemberSteps steps;

    /** Creates an empty table whose routes reach other members through {@code steps}. */
    public RouteTable(MemberSteps steps) {
        this.steps = steps;
    }

    /** Adds a route that runs on the node that took the request. */
    public void add(String route, Function<Inquiry, Row> handler) {
        if (handlers.putIfAbsent(route, handler) != null) {
            throw new IllegalArgumentException("the route " + route + " has a handler already");
        }
    }

    /** Adds a route that runs on the member that a function names. */
    public void addAt(
            String route, Function<Inquiry, String> place, Function<Inquiry, Row> handler) {
        Step<Row> step = steps.add(route, Row.TYPE, handler);
        add(route, in -> step.at(place.apply(in), in));
    }

    /** Adds a list to which each member contributes its own rows. */
    public void addList(String route, Paging paging, Function<Inquiry, Stream<Row>> own) {
        add(route, paging.across(steps, route, own));
    }

    /** Answers a request for a route. */
    public Row answer(String route, Inquiry in) {
        return Objects.requireNonNull(handlers.get(route), route).apply(in);
    }
}
