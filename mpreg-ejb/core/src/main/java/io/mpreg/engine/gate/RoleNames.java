package io.mpreg.engine.gate;

import java.util.List;

/** The roles that a node knows. The deployment descriptors declare the same names. */
public final class RoleNames {

    public static final String ADMIN = "mpreg-admin";
    public static final String OPERATOR = "mpreg-operator";
    public static final String VIEWER = "mpreg-viewer";
    public static final String CLIENT = "mpreg-client";
    public static final String PUBLIC_PAGE = "mpreg-public-page";

    public static final List<String> ALL = List.of(ADMIN, OPERATOR, VIEWER, CLIENT, PUBLIC_PAGE);

    private RoleNames() {}
}
