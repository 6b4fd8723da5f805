package io.mpreg.engine.gate;

import io.mpreg.api.Headers;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.topic.Publication;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The headers that name a message's sender and its roles. They replace any value that the client
 * supplied, in any letter case.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class PrincipalHeader {
    private final Headers own;

    public PrincipalHeader(Caller sender) {
        Headers named =
                sender.principal().isEmpty()
                        ? Headers.NONE
                        : Headers.of(Headers.PRINCIPAL, sender.principal());
        // A name with a comma would be read as two roles.
        String roles =
                sender.roles().stream()
                        .filter(role -> role.indexOf(',') < 0)
                        .sorted()
                        .collect(Collectors.joining(","));
        this.own = roles.isEmpty() ? named : named.with(Headers.ROLES, roles);
    }

    /**
     * Stamps the headers of an application in the server; sessions stamp those of other callers. An
     * application without an identity may name a sender, but no roles.
     */
    public static Headers ofLocal(Caller caller, Headers headers) {
        if (caller.origin() != Caller.Origin.LOCAL) {
            return headers;
        }
        if (!caller.principal().isEmpty()) {
            return new PrincipalHeader(caller).stamp(headers);
        }
        return headers.values().isEmpty() ? headers : headers.without(Headers.ROLES);
    }

    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    public Publication stamp(Publication publication) {
        Headers signed = stamp(publication.headers());
        return signed == publication.headers() ? publication : publication.headers(signed);
    }

    @SuppressWarnings("ReferenceEquality") // unchanged headers are the same object
    public QueueMessage stamp(QueueMessage message) {
        Headers signed = stamp(message.headers());
        return signed == message.headers() ? message : message.headers(signed);
    }

    private Headers stamp(Headers headers) {
        if (headers.values().isEmpty()) {
            return own.values().isEmpty() ? headers : own;
        }
        if (own.values().isEmpty() && !namesSender(headers)) {
            return headers;
        }
        Map<String, String> stamped = new HashMap<>(headers.values());
        stamped.keySet().removeIf(PrincipalHeader::isReserved);
        stamped.putAll(own.values());
        return new Headers(stamped);
    }

    /** Stamps the headers of any caller. */
    public static Headers of(Caller caller, Headers headers) {
        return caller.origin() == Caller.Origin.REMOTE
                ? new PrincipalHeader(caller).stamp(headers)
                : ofLocal(caller, headers);
    }

    private static boolean namesSender(Headers headers) {
        for (String name : headers.values().keySet()) {
            if (isReserved(name)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a header names the sender or its roles, in any spelling. */
    public static boolean isReserved(String header) {
        String name = header.strip();
        return name.equalsIgnoreCase(Headers.PRINCIPAL) || name.equalsIgnoreCase(Headers.ROLES);
    }
}
