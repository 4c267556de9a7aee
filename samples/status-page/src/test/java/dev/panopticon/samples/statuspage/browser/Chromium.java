package dev.panopticon.samples.statuspage.browser;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import dev.panopticon.testing.Programs;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Debian's headless Chromium, which opens a page much faster than the full browser. All tests share
 * one, and each visit has its own profile.
 */
final class Chromium implements AutoCloseable {
  private static final String PROGRAM = "chromium-headless-shell";
  private static final double PATIENCE_MILLIS = 60_000;

  private final Playwright playwright;
  private final Browser browser;

  /** Passes the browser to tests as a parameter, or skips them if it is not installed. */
  static final class Shared implements BeforeAllCallback, ParameterResolver {
    @Override
    public void beforeAll(ExtensionContext context) {
      Programs.require(PROGRAM);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Chromium.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .getOrComputeIfAbsent(Chromium.class, key -> new Chromium());
    }
  }

  private Chromium() {
    playwright =
        Playwright.create(
            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")));
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(Programs.require(PROGRAM))
                    // Emulating a graphics card costs more processor time than drawing without one.
                    .setArgs(List.of("--disable-gpu")));
    PlaywrightAssertions.setDefaultAssertionTimeout(PATIENCE_MILLIS);
  }

  /** Opens a window on a status page. */
  Visit visit(URI origin) {
    return visit(origin, new Browser.NewContextOptions());
  }

  /** Opens a window with further options, such as a login. */
  Visit visit(URI origin, Browser.NewContextOptions options) {
    BrowserContext context = browser.newContext(options.setLocale("en-GB"));
    context.setDefaultTimeout(PATIENCE_MILLIS);
    return new Visit(context, origin);
  }

  @Override
  public void close() {
    browser.close();
    playwright.close();
  }
}
