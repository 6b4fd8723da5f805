package io.mpreg.engine.definitions.spi;

import io.mpreg.api.MpregRequestException;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a definitions file, in their order. */
public enum Section {
    QUEUES("queues", "queue"),
    REGIONS("regions", "region"),
    POLICIES("policies", "policy"),
    SCHEDULES("schedules", "schedule"),
    PERMISSION_RULES("permissionRules", "permission rule"),
    FEDERATION_RULES("federationRules", "federation rule");

    private final String key;
    private final String kind;

    Section(String key, String kind) {
        this.key = key;
        this.kind = kind;
    }

    /** Returns the section's key in the file. */
    public String key() {
        return key;
    }

    /** Returns the word for one of its definitions. */
    public String kind() {
        return kind;
    }

    /** Returns the section of a key, or refuses a field of a request that names another. */
    public static Section of(String field, String key) {
        List<String> keys = Stream.of(values()).map(Section::key).toList();
        if (!keys.contains(key)) {
            throw MpregRequestException.field(field, Spelling.unknown("section", key, keys));
        }
        return values()[keys.indexOf(key)];
    }
}
