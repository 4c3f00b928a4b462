// @ts-check

import { catalogue } from "../../localization/catalogue.js";
import { en } from "./exchange.en.js";
import { ko } from "./exchange.ko.js";

export const messages = catalogue(en, ko);
