package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/**
 * The profile {@code public-page}: its members subscribe to and call the listed names, and nothing
 * else.
 *
 * @param members the members, beside the users with {@link RoleNames#PUBLIC_PAGE}
 * @param subscribe the topics that they may subscribe to
 * @param call the functions that they may call
 * @param rate the requests per second of one connection
 * @param userRate the requests per second of all connections of one user
 */
public record PublicPage(
        List<Subject> members,
        List<TopicPattern> subscribe,
        List<TopicPattern> call,
        int rate,
        int userRate) {

    public PublicPage {
        members = List.copyOf(members);
        subscribe = List.copyOf(subscribe);
        call = List.copyOf(call);
    }

    public static PublicPage defaults() {
        return new PublicPage(List.of(), List.of(), List.of(), 50, 200);
    }

    boolean includes(Caller caller, Subject.Spelling spelling) {
        return !caller.hasRole(RoleNames.ADMIN)
                && (caller.hasRole(RoleNames.PUBLIC_PAGE)
                        || Subject.anyIncludes(members, caller, spelling));
    }

    List<TopicPattern> patterns(Action action) {
        return switch (action) {
            case SUBSCRIBE -> subscribe;
            case CALL -> call;
            default -> List.of();
        };
    }
}
