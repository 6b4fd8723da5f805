package io.mpreg.engine.selector;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.activemq.artemis.selector.strict.SimpleCharStream;
import org.apache.activemq.artemis.selector.strict.StrictParserConstants;
import org.apache.activemq.artemis.selector.strict.StrictParserTokenManager;
import org.apache.activemq.artemis.selector.strict.Token;
import org.apache.activemq.artemis.selector.strict.TokenMgrError;

/**
 * The tokens of a selector's text, a position among them, and the errors that point at one.
 *
 * <p><b>Threads.</b> Not thread-safe.
 */
final class SelectorTokens {

    private static final int MAX_LENGTH = 16_384;

    private static final int MAX_QUOTED = 40;

    /**
     * A token.
     *
     * @param kind one of the {@link StrictParserConstants}
     * @param start the index of its first character
     */
    record Word(int kind, String text, int start) {

        int end() {
            return start + text.length();
        }

        /** Returns the text between the quotes, in which a doubled quote stands for one. */
        String unquoted() {
            String quote = text.substring(0, 1);
            return text.substring(1, text.length() - 1).replace(quote + quote, quote);
        }
    }

    private final String field;
    private final List<Word> words = new ArrayList<>();
    private int next;

    SelectorTokens(String field, String text) {
        this.field = field;
        if (text.length() > MAX_LENGTH) {
            throw error(MAX_LENGTH, "it is longer than " + MAX_LENGTH + " characters; shorten it");
        }
        String plain = plain(text);
        StrictParserTokenManager lexer =
                new StrictParserTokenManager(new SimpleCharStream(new StringReader(plain)));
        int at = skipBlanks(plain, 0);
        while (at < plain.length()) {
            Word word = read(lexer, text, at);
            words.add(word);
            at = skipBlanks(plain, word.end());
        }
        words.add(new Word(StrictParserConstants.EOF, "", text.length()));
    }

    /*
     * The lexer knows only ASCII names, and counts columns by lines and tabs. It gets a text of the
     * same length without these, and the words are cut from the original.
     */
    private String plain(String text) {
        StringBuilder plain = new StringBuilder(text.length());
        while (plain.length() < text.length()) {
            int c = text.codePointAt(plain.length());
            if (Character.getType(c) == Character.SURROGATE) {
                throw error(plain.length(), "this is half a surrogate pair; use whole characters");
            } else if (Character.isWhitespace(c)) {
                plain.append(' ');
            } else if (c < 0x80) {
                plain.append((char) c);
            } else {
                boolean letter =
                        Character.isJavaIdentifierPart(c) && !Character.isIdentifierIgnorable(c);
                plain.append((letter ? "_" : "?").repeat(Character.charCount(c)));
            }
        }
        // At two minus signs it would read on to the end, in search of a comment.
        return plain.toString().replace("--", "+-").replace("--", "+-");
    }

    private static int skipBlanks(String plain, int from) {
        int at = from;
        while (at < plain.length() && plain.charAt(at) == ' ') {
            at++;
        }
        return at;
    }

    private Word read(StrictParserTokenManager lexer, String text, int at) {
        Optional<String> foreign = ForeignSelectors.syntax(text, at);
        if (foreign.isPresent()) {
            throw error(
                    at,
                    "'"
                            + foreign.get()
                            + "' is an extension of ActiveMQ or Artemis; select by typed headers, and put a name with a hyphen in double quotes");
        }
        if (text.startsWith("/*", at)) {
            throw error(at, "a selector has no comments; remove it");
        }
        try {
            Token token = lexer.getNextToken();
            return new Word(token.kind, text.substring(at, at + token.image.length()), at);
        } catch (TokenMgrError e) {
            String first = Character.toString(text.codePointAt(at));
            throw error(
                    at,
                    switch (first) {
                        case "'", "\"" ->
                                "the quote is not closed; double one that is meant as text";
                        case "!" -> "'!' is no operator; write <> or NOT";
                        default ->
                                "'"
                                        + first
                                        + "' is not allowed; put a name that has it in double quotes";
                    });
        }
    }

    Word peek() {
        return words.get(next);
    }

    /** Returns the next word and passes it, unless it is the end. */
    Word take() {
        Word word = peek();
        next = Math.min(next + 1, words.size() - 1);
        return word;
    }

    /** Passes the next word if it is of this kind. */
    boolean skip(int kind) {
        boolean found = peek().kind() == kind;
        if (found) {
            take();
        }
        return found;
    }

    /** Passes the next word if it is this sign. */
    boolean skip(String sign) {
        return peek().text().equals(sign) && skip(peek().kind());
    }

    Word expect(int kind, String description) {
        if (peek().kind() != kind) {
            throw expected(description);
        }
        return take();
    }

    void expect(String sign) {
        if (!skip(sign)) {
            throw expected("'" + sign + "'");
        }
    }

    /** Returns the error for a next word that does not fit. */
    MpregException expected(String description) {
        String found = peek().text();
        if (found.codePointCount(0, found.length()) > MAX_QUOTED) {
            found = found.substring(0, found.offsetByCodePoints(0, MAX_QUOTED)) + "...";
        }
        return error(
                peek().start(),
                found.isEmpty()
                        ? "the text ends too early; add " + description
                        : found + " does not fit here; write " + description);
    }

    /** Returns the error for the character with an index; users count from 1. */
    MpregException error(int index, String reason) {
        return MpregException.of(
                ErrorCode.BAD_SELECTOR,
                field + ": at character " + (index + 1) + ": " + reason,
                Map.of("field", field, "position", index + 1L, "reason", reason));
    }
}
