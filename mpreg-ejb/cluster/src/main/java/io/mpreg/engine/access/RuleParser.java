package io.mpreg.engine.access;

import io.mpreg.api.MpregRequestException;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.PermissionRule;
import io.mpreg.engine.gate.Subject;
import io.mpreg.engine.topic.TopicPattern;
import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.MalformedTextException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the text of one rule or list, and reports everything that is wrong with it.
 *
 * <p><b>Not</b> safe for use by several threads.
 */
public final class RuleParser {
    private static final String FORM =
            "it takes 'allow|deny <actions> on <patterns> to <subjects> [except <subjects>]'";

    /** Signs of a wildcard or of wrong quotes, with which a name would match nobody. */
    private static final Pattern MISTYPED_NAME = Pattern.compile("[*\"]|^['“„«‘]");

    private final Consumer<String> problems;
    private final boolean lenient;
    private final List<String> roles;
    private final ListText list;
    private final List<String> words;
    private boolean valid = true;

    /**
     * Creates a parser.
     *
     * @param roles the roles that the text may name
     * @param problems gets a reason for each mistake
     */
    public RuleParser(String text, List<String> roles, Consumer<String> problems) {
        this(text, roles, problems, false);
    }

    /**
     * Creates a parser.
     *
     * @param lenient whether unknown roles pass, because another node has accepted them
     */
    RuleParser(String text, List<String> roles, Consumer<String> problems, boolean lenient) {
        this.problems = problems;
        this.lenient = lenient;
        this.roles = roles;
        this.list = checked(() -> ListText.of(text), ListText.of(""));
        this.words = list.written();
    }

    private <T> T checked(Supplier<T> reading, T otherwise) {
        try {
            return reading.get();
        } catch (MalformedTextException e) {
            problem(String.valueOf(e.getMessage()));
            return otherwise;
        }
    }

    private List<String> part(int from, int to) {
        return checked(() -> list.words(from, to), List.of());
    }

    /** Reads the value as a rule. An empty value is wrong, because it may be a lost denial. */
    public Optional<PermissionRule> rule(String name) {
        List<String> lower = words.stream().map(RuleParser::lower).toList();
        int on = lower.indexOf("on");
        int to = Math.max(lower.lastIndexOf("to"), lower.lastIndexOf("for"));
        int except = lower.lastIndexOf("except") > to ? lower.lastIndexOf("except") : words.size();
        if (on < 2 || to < on + 2 || except < to + 2 || except == words.size() - 1) {
            problem(FORM);
            return Optional.empty();
        }
        boolean allows = lower.get(0).equals("allow");
        if (!allows && !lower.get(0).equals("deny")) {
            problem("it must begin with allow or deny");
        }
        List<String> middle = lower.subList(on + 1, to);
        if (middle.contains("except")
                || (middle.contains("on") && (middle.contains("to") || middle.contains("for")))) {
            problem("a key holds one rule, and only subjects have exceptions; " + FORM);
        }
        PermissionRule rule =
                new PermissionRule(
                        name,
                        allows,
                        actions(lower.subList(1, on)),
                        patterns(part(on + 1, to)),
                        subjects(part(to + 1, except)),
                        subjects(part(Math.min(except + 1, words.size()), words.size())));
        return valid ? Optional.of(rule) : Optional.empty();
    }

    private List<Action> actions(List<String> given) {
        Set<Action> actions = EnumSet.noneOf(Action.class);
        for (String word : given) {
            String spelled = word.replace('_', '-').replace('.', '-');
            List<Action> meant =
                    word.equals("all")
                            ? Action.all()
                            : Arrays.stream(Action.values())
                                    .filter(action -> action.word().equals(spelled))
                                    .toList();
            if (meant.isEmpty()) {
                problem(
                        "the action '"
                                + word
                                + "' is unknown; there are 'all' and "
                                + Arrays.stream(Action.values()).map(Action::word).toList());
            }
            actions.addAll(meant);
        }
        return List.copyOf(actions);
    }

    /** Reads the value as a list of patterns. */
    public List<TopicPattern> patterns() {
        return patterns(checked(list::words, List.of()));
    }

    private List<TopicPattern> patterns(List<String> given) {
        List<TopicPattern> patterns = new ArrayList<>();
        for (String word : given) {
            try {
                patterns.add(TopicPattern.of(word));
            } catch (MpregRequestException e) {
                problem("the pattern '" + word + "' is wrong: " + e.details().get("reason"));
            }
        }
        return patterns;
    }

    /** Reads the value as a list of subjects. */
    public List<Subject> subjects() {
        return subjects(checked(list::words, List.of()));
    }

    private List<Subject> subjects(List<String> given) {
        return given.stream().flatMap(word -> subject(word).stream()).toList();
    }

    private Optional<Subject> subject(String word) {
        String[] parts = word.split("[:=]", 2);
        String name = parts.length == 2 ? unquoted(parts[1]) : "";
        if (MISTYPED_NAME.matcher(name).find()) {
            problem(
                    "the subject '"
                            + word
                            + "' must have one exact name, plain or in double quotes");
            return Optional.empty();
        }
        return switch (lower(parts[0]) + (name.isEmpty() ? "" : ":")) {
            case "user:" -> Optional.of(new Subject(Subject.Kind.USER, name));
            case "application:", "app:" -> Optional.of(new Subject(Subject.Kind.APPLICATION, name));
            case "role:" -> role(name).map(role -> new Subject(Subject.Kind.ROLE, role));
            case "anonymous" -> Optional.of(new Subject(Subject.Kind.ANONYMOUS, ""));
            case "everyone" -> Optional.of(new Subject(Subject.Kind.EVERYONE, ""));
            default -> {
                problem(
                        "the subject '"
                                + word
                                + "' is not user:<name>, role:<name>, application:<name>, anonymous or everyone");
                yield Optional.empty();
            }
        };
    }

    private Optional<String> role(String name) {
        Optional<String> role =
                Stream.of(name, lower(name), "mpreg-" + lower(name))
                        .filter(roles::contains)
                        .findFirst();
        if (role.isEmpty() && lenient) {
            return Optional.of(name);
        }
        if (role.isEmpty()) {
            problem(
                    "the role '"
                            + name
                            + "' is unknown; there are "
                            + roles
                            + ", and mpreg.security.roles adds others");
        }
        return role;
    }

    private static String unquoted(String word) {
        return word.replaceFirst("^\"(.*)\"$", "$1");
    }

    private static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }

    private void problem(String reason) {
        valid = false;
        problems.accept(reason);
    }
}
