import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { createBrowserRouter } from "react-router";
import { RouterProvider } from "react-router/dom";
import App from "./App.tsx";
import { Checkout } from "./Checkout.tsx";
import { Products } from "./Products.tsx";

const router = createBrowserRouter([
  { path: "/", element: <Products /> },
  { path: "/checkout", element: <Checkout /> },
]);

createRoot(document.getElementById("root")!, {
  onCaughtError: (error) => reportError(error), // a rollout must see what the error page catches
}).render(
  <StrictMode>
    <App>
      <RouterProvider router={router} />
    </App>
  </StrictMode>,
);
