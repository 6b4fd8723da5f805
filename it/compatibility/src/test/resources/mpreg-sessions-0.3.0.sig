io.mpreg.sessions.SessionsInitializer constructor () public
io.mpreg.sessions.SessionsInitializer extends jakarta.servlet.ServletContainerInitializer
io.mpreg.sessions.SessionsInitializer extends java.lang.Object
io.mpreg.sessions.SessionsInitializer is public final class
io.mpreg.sessions.SessionsInitializer method onStartup(java.util.Set<java.lang.Class<?>>, jakarta.servlet.ServletContext) public void
