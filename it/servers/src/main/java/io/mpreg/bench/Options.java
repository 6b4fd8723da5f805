package io.mpreg.bench;

import io.mpreg.wire.text.ListText;
import io.mpreg.wire.text.MalformedTextException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed command line.
 *
 * @param words the positional arguments
 * @param values options with a value, such as {@code --on liberty}
 * @param flags options without a value
 * @param settings the pairs given with {@code --set key=value}
 */
public record Options(
        List<String> words,
        Map<String, String> values,
        Set<String> flags,
        Map<String, String> settings) {

    /**
     * Reads a command line.
     *
     * @param valued the options that take a value
     * @param plain the options that do not
     * @throws UsageException for any other option
     */
    public static Options parse(List<String> args, Set<String> valued, Set<String> plain) {
        List<String> words = new ArrayList<>();
        Map<String, String> values = new LinkedHashMap<>();
        Set<String> flags = new java.util.LinkedHashSet<>();
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 0; i < args.size(); i++) {
            String arg = args.get(i);
            if (!arg.startsWith("--")) {
                words.add(arg);
            } else if (plain.contains(arg)) {
                flags.add(arg);
            } else if (arg.equals("--set") || valued.contains(arg)) {
                if (++i == args.size()) {
                    throw new UsageException(arg + " needs a value after it");
                }
                if (arg.equals("--set")) {
                    setting(args.get(i), settings);
                } else {
                    values.put(arg, args.get(i));
                }
            } else {
                throw new UsageException("unknown option " + arg);
            }
        }
        return new Options(words, values, flags, settings);
    }

    private static void setting(String text, Map<String, String> settings) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new UsageException("--set takes key=value, not '" + text + "'");
        }
        String key = text.substring(0, equals).strip();
        String value = text.substring(equals + 1);
        settings.put(key, key.equals("on") ? value.strip().toLowerCase(Locale.ROOT) : value);
    }

    /** The value of an option, if it was given. */
    public Optional<String> value(String option) {
        return Optional.ofNullable(values.get(option));
    }

    /** Returns whether {@code --peers all|none|name,...} selects a peer. The default is all. */
    public boolean measures(String peer) {
        List<String> peers = names(values.getOrDefault("--peers", "all"));
        return peers.contains("all") || peers.contains(peer);
    }

    /** Refuses a name in {@code --peers} that is not among the peers of a command. */
    public void checkPeers(String command, Collection<String> known) {
        List<String> peers = names(values.getOrDefault("--peers", "all"));
        if (peers.equals(List.of("all")) || peers.equals(List.of("none"))) {
            return;
        }
        for (String peer : peers) {
            if (!known.contains(peer)) {
                throw new UsageException(
                        command
                                + " has no peer '"
                                + peer
                                + "'; it has "
                                + (known.isEmpty() ? "none" : String.join(", ", known)));
            }
        }
    }

    /** Returns the items of a list in lower case. */
    public static List<String> names(String list) {
        return items(list.toLowerCase(Locale.ROOT));
    }

    /** Returns the items of a list, which must have some. */
    public static List<String> items(String list) {
        try {
            List<String> items = ListText.of(list).words();
            if (items.isEmpty()) {
                throw new UsageException("the list '" + list + "' is empty");
            }
            return items;
        } catch (MalformedTextException e) {
            throw new UsageException("the list '" + list + "' is wrong: " + e.getMessage());
        }
    }

    public boolean quick() {
        return flags.contains("--quick");
    }

    /** Returns a setting that is one of some words, by default the first. */
    public String choice(String setting, String... allowed) {
        return checked(
                setting,
                settings.getOrDefault(setting, allowed[0]).strip().toLowerCase(Locale.ROOT),
                allowed);
    }

    /** Returns a setting that is a list of some words, by default all. */
    public List<String> choices(String setting, String... allowed) {
        return names(settings.getOrDefault(setting, String.join(",", allowed))).stream()
                .map(word -> checked(setting, word, allowed))
                .distinct()
                .toList();
    }

    private static String checked(String setting, String word, String... allowed) {
        if (!List.of(allowed).contains(word)) {
            throw new UsageException(
                    "--set "
                            + setting
                            + " takes "
                            + String.join(" or ", allowed)
                            + ", not '"
                            + word
                            + "'");
        }
        return word;
    }

    /** Returns a setting that is a number of seconds, with or without a fraction. */
    public double seconds(String setting, double otherwise) {
        String text = settings.get(setting);
        if (text == null) {
            return otherwise;
        }
        if (!text.matches("\\d*\\.?\\d+")) {
            throw new UsageException(
                    "--set " + setting + " takes seconds such as 2 or 0.5, not '" + text + "'");
        }
        return Double.parseDouble(text);
    }

    /** Returns a setting that is a whole number from 1 to a limit. */
    public int number(String setting, int otherwise, int most) {
        int value = number(setting, otherwise);
        if (value < 1 || value > most) {
            throw new UsageException(
                    "--set %s takes 1 to %s, not %s".formatted(setting, most, value));
        }
        return value;
    }

    /** A setting that is a whole number. */
    public int number(String setting, int otherwise) {
        String text = settings.get(setting);
        if (text == null) {
            return otherwise;
        }
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new UsageException("--set " + setting + " takes a number, not '" + text + "'");
        }
    }
}
