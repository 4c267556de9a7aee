package dev.panopticon.samples.statuspage.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A window on a status page, which listens for what must not be: errors, and requests to others.
 */
final class Visit implements AutoCloseable {
  private static final Path PICTURES = Path.of("target/screenshots");
  private static final String AXE = "/axe.min.js";

  private final BrowserContext context;
  private final Page page;
  private final URI origin;
  private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
  private final Queue<String> strangers = new ConcurrentLinkedQueue<>();

  /** The windows that every screen has to fit. */
  enum Size {
    PHONE(390, 844),
    WALL(1920, 1080),
    SCREEN(1280, 800);

    private final int width;
    private final int height;

    Size(int width, int height) {
      this.width = width;
      this.height = height;
    }
  }

  Visit(BrowserContext context, URI origin) {
    this.context = context;
    this.origin = origin;
    context.onRequest(request -> {
      if (!request.url().startsWith(origin + "/")) {
        strangers.add(request.url());
      }
    });
    page = context.newPage();
    page.onConsoleMessage(message -> {
      if (List.of("error", "warning").contains(message.type())) {
        complaints.add(message.text() + " at " + message.location());
      }
    });
    page.onPageError(complaints::add);
  }

  Page page() {
    return page;
  }

  /** Opens a page, and waits until it shows what it knows. */
  Visit open(String path) {
    page.navigate(origin.resolve(origin.getPath() + path).toString());
    page.locator("body[data-freshness=live] main[data-path] h1").waitFor();
    return this;
  }

  /** Waits until the page shows a rating of the cluster as one that may be believed. */
  void awaitRating(String rating) {
    page.locator("body[data-freshness=live][data-rating=" + rating + "]").waitFor();
  }

  Locator at(String selector) {
    return page.locator(selector);
  }

  Visit press(String... keys) {
    List.of(keys).forEach(page.keyboard()::press);
    return this;
  }

  Visit resize(Size size) {
    page.setViewportSize(size.width, size.height);
    return this;
  }

  Locator link(String name) {
    return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name));
  }

  /** Returns how far the content exceeds the window, to the right and below. */
  List<Integer> overflow() {
    Object more =
        page.evaluate(
            "() => { const root = document.documentElement;"
                + " return [root.scrollWidth - innerWidth, root.scrollHeight - innerHeight]; }");
    return ((List<?>) more).stream().map(Integer.class::cast).toList();
  }

  /** Counts the elements that are wholly in the window, and not cut off by another one. */
  int countInSight(String selector) {
    return (Integer)
        at(selector)
            .evaluateAll(
                """
                all => new Promise(resolve => {
                  const observer = new IntersectionObserver(seen =>
                      resolve(seen.filter(one => one.intersectionRatio > 0.98).length));
                  all.forEach(one => observer.observe(one));
                  if (all.length === 0) resolve(0);
                })
                """);
  }

  /**
   * Audits the screen in each size, dark and light, and takes one picture of each size. A quick run
   * checks the width in each size, but audits only a dark phone and a light screen.
   */
  void inspect(String name) throws IOException {
    if (TestSize.isQuick()) {
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      resize(Size.PHONE).audit(name + "-phone-dark");
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
      resize(Size.WALL).checkWidth(name + "-wall");
      resize(Size.SCREEN).audit(name + "-screen-light");
      return;
    }
    for (Size size : Size.values()) {
      resize(size);
      String look = name + "-" + size.width;
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.DARK));
      runAxe(look + "-dark", Map.of("runOnly", List.of("color-contrast"))); // all else is the same
      if (size == Size.WALL) {
        picture(look + "-dark");
      }
      page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(ColorScheme.LIGHT));
      audit(look + "-light");
      if (size != Size.WALL) {
        picture(look + "-light");
      }
    }
  }

  /** Notes a complaint if the screen is wider than the window, or axe finds a violation. */
  void audit(String name) throws IOException {
    checkWidth(name);
    runAxe(name, Map.of());
  }

  private void checkWidth(String name) {
    if (overflow().get(0) > 0) {
      complaints.add(name + " is wider than the window");
    }
  }

  private void runAxe(String name, Map<String, ?> options) throws IOException {
    if (page.evaluate("typeof axe").equals("undefined")) {
      try (var script = Visit.class.getResourceAsStream(AXE)) {
        page.evaluate(new String(script.readAllBytes(), UTF_8));
      }
    }
    Object found =
        page.evaluate(
            """
            async options => {
              const run = async () => (await axe.run(document,
                  { ...options, preload: false, resultTypes: ['violations'] })).violations;
              // The page is live, and may change under axe: a violation has to be found twice.
              return ((await run()).length === 0 ? [] : await run()).flatMap(one =>
                  one.nodes.map(node => `${one.id}: ${node.target}: ${node.failureSummary}`));
            }
            """,
            options);
    ((List<?>) found).forEach(violation -> complaints.add(name + ": " + violation));
  }

  /** Writes a picture into the folder that people look at. */
  void picture(String name) {
    picture(name, false);
  }

  /** Writes a picture of the whole page, including what is below the window. */
  void wholePicture(String name) {
    picture(name, true);
  }

  /** No test reads the pictures, so a quick run takes none. */
  private void picture(String name, boolean isWhole) {
    if (!TestSize.isQuick()) {
      page.screenshot(
          new Page.ScreenshotOptions()
              .setFullPage(isWhole)
              .setPath(PICTURES.resolve(name + ".png")));
    }
  }

  /** Fails if the console or an audit had anything to say, or another host was asked. */
  void assertQuiet() {
    assertThat(complaints).as("complaints").isEmpty();
    assertThat(strangers).as("requests to other hosts").isEmpty();
  }

  /** Forgets what the console said of a server that was away on purpose. */
  void forgiveLostConnection() {
    complaints.removeIf(
        text -> text.contains("net::ERR_") || text.matches("(?s).*\\b50[23]\\b.* at .*"));
  }

  /** Forgets what the console said of pages that there are not. */
  void forgiveMissingPages() {
    complaints.removeIf(text -> text.contains("status of 404") || text.contains("status of 400"));
  }

  @Override
  public void close() {
    context.close();
  }
}
