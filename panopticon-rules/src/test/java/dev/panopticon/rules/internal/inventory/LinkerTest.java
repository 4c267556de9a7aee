package dev.panopticon.rules.internal.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which workloads the names in the metrics of proxies and clients stand for. */
class LinkerTest {
  private final Linker<String> linker =
      new Linker<>(
          List.of(
              workload("shop", "cart"),
              workload("shop", "cart-api"),
              workload("shop-test", "cart"),
              workload("shop", "storefront", "www"),
              workload("shop", "www")));

  private static Candidate<String> workload(String namespace, String name, String... services) {
    return new Candidate<>(
        namespace + "/" + name,
        0,
        Set.of(namespace),
        Map.of(Basis.NAME, List.of(name), Basis.ENDPOINTS, List.of(services)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          shop-cart-80@kubernetes,                     shop/cart
          shop-cart-api-80@kubernetes,                 shop/cart-api
          shop-cart-api-http@kubernetes,               shop/cart-api
          shop-cart-admin-80@kubernetes,               ''
          shop-cart-admin-http@kubernetes,             ''
          shop-test-cart-http@kubernetes,              shop-test/cart
          shop-cart-http-web@kubernetes,               shop/cart
          shop-cart-api-http-8080@kubernetes,          shop/cart-api
          shop-cart-main-port@kubernetescrd,           shop/cart
          shop-cart-stable-80@kubernetes,              shop/cart
          shop-cart-route-0a1b2c3d4e5f6a7b8c9d@kubernetescrd, shop/cart
          shop-cart-80@kubernetesgateway,              shop/cart
          shop-cart-http-80@kubernetesgateway,         shop/cart
          shop-cart-api-grpc-9090@kubernetesgateway,   shop/cart-api
          httproute-shop-cart-gw-edge-main-ep-web-0-a621494c27c089eff189-wrr@kubernetesgateway, shop/cart
          httproute-shop-cart-gw-edge-main-ep-web-0-a621494c27c089eff189-svc-shop-cart-api-0@kubernetesgateway, shop/cart-api
          shop-public-site-cart-api-80@kubernetesingressnginx, shop/cart-api
          httproute/shop/cart/rule/0,                  shop/cart
          httproute/shop/cart-route/rule/0/backend/0,  shop/cart
          httproute/shop/cart/rule/1,                  ''
          grpcroute/shop-test/cart/rule/0,             shop-test/cart
          httproute/shop/cart-admin/rule/0,            ''
          httproute/bank/cart/rule/0,                  ''
          kube_shop_cart_80,                           shop/cart
          edge/cilium-gateway-public/shop_cart_80,     shop/cart
          edge/cilium-ingress/shop:cart:http,          shop/cart
          edge/cilium-gateway-cart/bank_cart_80,       ''
          shop_svc_cart_http,                          shop/cart
          shop/cart/80/da39a3ee5e,                     shop/cart
          outbound|80||cart.shop.svc.cluster.local,    shop/cart
          cart@file,                                   ''
          """)
  void backend_isReadByTheSchemeOfItsProxy(String name, String owner) {
    assertThat(linker.ofBackend(Backend.of(Labels.of(Map.of("service", name)))).only().orElse(""))
        .isEqualTo(owner);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          cart:8080,                 shop/cart
          dns:///cart-headless:80,   shop/cart
          http://cart.shop-test/pay, shop-test/cart
          store.v1.CartService,      shop/cart
          store.v1.CartApi,          shop/cart-api
          cart.v1.Payments,          ''
          cart.partner.example,      ''
          """)
  void host_isFoundInTheNamespaceOfItsCaller(String host, String owner) {
    assertThat(linker.ofHost(host, "shop").only().orElse("")).isEqualTo(owner);
  }

  @Test
  void endpointsOfAService_comeBeforeAName() {
    assertThat(linker.ofHost("www", "shop"))
        .isEqualTo(new Decision<>(List.of("shop/storefront"), Basis.ENDPOINTS.reason()));
  }

  @ParameterizedTest
  @CsvSource({
    "https://shop.example.org, shop/storefront",
    "http://SHOP.example.org:8000/cart/items?page=2, shop/cart",
    "shop.example.org/cartoons, shop/storefront",
    "https://shop.example.org/api/v1, shop/cart-api",
    "https://a.preview.example.org/, shop/cart",
    "https://a.b.preview.example.org/, ''",
    "https://moved.example.org/, shop/cart-api",
    "https://broken.example.org/, shop/cart",
    "https://shop.example.org/external, ''",
    "https://partner.example.com/, ''",
    "http://cart.shop-test.svc/, shop-test/cart"
  })
  void address_isFollowedThroughItsIngress(String url, String owner) {
    Instant earlier = Instant.EPOCH;
    Instant now = earlier.plusSeconds(600);
    Map<Route, Instant> routes =
        Map.of(
            route("shop.example.org", "/", "www"), now,
            route("shop.example.org", "/cart/", "cart"), now,
            route("shop.example.org", "/api(/|$)(.*)", "cart-api"), now,
            route("shop.example.org", "/external", "partner"), now,
            route("*.preview.example.org", "/", "cart"), now,
            route("", "/", "cart"), now,
            route("moved.example.org", "/", "cart"), earlier,
            route("moved.example.org", "/", "cart-api"), now,
            route("broken.example.org", "/", "cart"), earlier,
            route("broken.example.org", "/", "left-over"), now);

    assertThat(linker.ofAddress(url, routes).only().orElse("")).isEqualTo(owner);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ' ',
      textBlock =
          """
          /api/v[0-9]+/orders /api/v12/orders/7 shop/cart
          /api/v[0-9]+/orders /API/v1/orders shop/cart
          /api/v[0-9]+/orders /api/v1/users shop/storefront
          /api/(cart|basket) /api/basket shop/cart
          /api/(cart|basket) /api/users shop/storefront
          /users/\\d+/cart$ /users/7/cart shop/cart
          /users/\\d+/cart$ /users/7/carts shop/storefront
          /[a-z]{2}/cart /de/cart shop/cart
          /[a-z]{2}/cart / shop/storefront
          /cart/* /cart/items shop/cart
          /cart/* /cartoons shop/storefront
          /*/cart /de/cart shop/cart
          /cart/(?!help) /cart/items shop/cart
          /cart/(?!help) /search shop/storefront
          /cart/(a+)+b" /search shop/storefront
          """)
  void address_matchesThePatternOfAnIngress(String pattern, String path, String owner) {
    Map<Route, Instant> routes =
        Map.of(
            route("shop.example.org", "/", "www"), Instant.EPOCH,
            route("shop.example.org", pattern, "cart"), Instant.EPOCH);

    assertThat(linker.ofAddress("https://shop.example.org" + path, routes).only()).contains(owner);
  }

  private static Route route(String host, String path, String service) {
    return Route.of(
        Labels.of(
            Map.of("namespace", "shop", "host", host, "path", path, "service_name", service)));
  }
}
