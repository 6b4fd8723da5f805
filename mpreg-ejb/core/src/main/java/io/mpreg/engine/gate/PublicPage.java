package io.mpreg.engine.gate;

import io.mpreg.engine.topic.TopicPattern;
import java.util.List;

/**
 * The profile {@code public-page}: its members subscribe to and call the listed names, and nothing
 * else.
 *
 * @param members {@code mpreg.security.public-page.members}: the subjects that count as public
 *     pages, besides the role {@code mpreg-public-page}
 * @param subscribe {@code mpreg.security.public-page.subscribe}: the topic patterns that public
 *     pages may subscribe to
 * @param call {@code mpreg.security.public-page.call}: the function patterns that public pages may
 *     call
 * @param rate {@code mpreg.security.public-page.rate}: the requests per second of one connection
 * @param userRate {@code mpreg.security.public-page.user-rate}: the requests per second of one user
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
