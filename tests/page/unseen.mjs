// A task that ends with nothing that changes in the page.
export default async function (page) {
    await page.goto('/sly.html');
    await page.evaluate(async () => {
        await (await fetch('http://localhost:8081/api/providers')).text();
        await (await fetch('http://localhost:8080/api/providers')).text();
    });
}
