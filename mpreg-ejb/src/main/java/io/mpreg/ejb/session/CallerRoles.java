package io.mpreg.ejb.session;

import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;

/**
 * The container's role check outside an HTTP request. Only a bean can ask for it, and only that
 * check knows the deployment's bindings of roles to groups.
 */
@Singleton
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class CallerRoles {

    @Resource SessionContext context;

    /** Returns whether the calling thread's user has a role. */
    public boolean has(String role) {
        return context.isCallerInRole(role);
    }
}
